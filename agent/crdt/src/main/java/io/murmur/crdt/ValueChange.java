package io.murmur.crdt;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.wire.Bytes;
import java.util.List;

/** A change to a set, a map, a maximum or a minimum. A host validates names and elements before it creates one. */
public sealed interface ValueChange {
    ValueKind kind();

    String name();

    /** Adds an element to a set. */
    static ValueChange add(String set, String element) {
        return new Put(ValueKind.SET, set, element, Bytes.NONE);
    }

    /**
     * Writes an element of a set or a field of a map, and supersedes the writes to it that the agent has seen.
     *
     * @param value empty in a set
     */
    record Put(ValueKind kind, String name, String element, Bytes value) implements ValueChange {
        public Put {
            requireElement(kind, element);
            if (kind == ValueKind.SET && value.length() > 0) {
                throw new IllegalArgumentException("an element of a set has no value");
            }
        }
    }

    /** Writes, atomically, those of some different elements or fields that do not have their values already. */
    record PutAll(ValueKind kind, String name, List<Put> puts) implements ValueChange {
        public PutAll {
            puts = List.copyOf(puts);
            if (puts.stream().anyMatch(put -> put.kind != kind || !put.name.equals(name))) {
                throw new IllegalArgumentException("a batch changes only " + name);
            }
        }
    }

    /** Deletes the writes to an element or a field that the agent has seen. Concurrent ones survive. */
    record Remove(ValueKind kind, String name, String element) implements ValueChange {
        public Remove {
            requireElement(kind, element);
        }
    }

    /** Deletes the next {@value ValueWriter#DELETIONS_MAX} parts of a counter. A host repeats it until none is left. */
    record DeleteCounter(String name) implements ValueChange {
        @Override
        public ValueKind kind() {
            return ValueKind.COUNTER;
        }
    }

    /** Raises a maximum, or lowers a minimum, unless it has already reached the number. */
    record Offer(ValueKind kind, String name, long number) implements ValueChange {
        public Offer {
            if (!kind.isExtreme()) {
                throw new IllegalArgumentException("not a maximum or a minimum: " + kind);
            }
        }
    }

    private static void requireElement(ValueKind kind, String element) {
        if (!kind.isTagged() || !Part.isElement(element)) {
            throw new IllegalArgumentException("invalid element of a " + kind + ": " + element);
        }
    }
}
