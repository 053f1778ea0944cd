package io.murmur.crdt;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts that compete for one element of a set or a map, or for one maximum or minimum.
 *
 * @param current the parts that readers see, the winner first; several if writes were concurrent
 * @param superseded the parts that a current or superseded one has replaced, which any agent may delete
 */
public record Siblings(List<Part> current, List<Part> superseded) {
    /** Returns the parts of an element of a set, or a field of a map. */
    public static Siblings of(Parts parts, ValueKind kind, String name, String element) {
        return of(parts.of(kind, name, Bytes.utf8(element)));
    }

    /** Merges competing parts. The result does not depend on their order. */
    public static Siblings of(List<Part> parts) {
        if (parts.size() <= 1) {
            return new Siblings(parts, List.of());
        }
        List<Part> ranked = parts.stream().sorted(Siblings::winnerFirst).toList();
        if (ranked.getFirst().kind().isExtreme()) {
            return new Siblings(ranked.subList(0, 1), ranked.subList(1, ranked.size()));
        }
        // Versions do not decide: their repair after a wrong clock can reorder them.
        Set<Long> replaced = new HashSet<>();
        ranked.forEach(part -> replaced.addAll(part.superseded()));
        if (ranked.stream().allMatch(part -> replaced.contains(part.tag()))) {
            replaced.remove(ranked.getFirst().tag()); // a cycle of tags must not hide every part
        }
        Siblings siblings = new Siblings(new ArrayList<>(), new ArrayList<>());
        for (Part part : ranked) {
            (replaced.contains(part.tag()) ? siblings.superseded : siblings.current).add(part);
        }
        return siblings;
    }

    private static int winnerFirst(Part one, Part two) {
        return switch (one.kind()) {
            case MAXIMUM -> Long.compare(two.number(), one.number());
            case MINIMUM -> Long.compare(one.number(), two.number());
            default -> one.equals(two) ? 0 : one.entry().supersedes(two.entry()) ? -1 : 1;
        };
    }

    /** Returns all parts: the current ones, then the superseded ones, each from the winner down. */
    List<Part> all() {
        return Stream.concat(current.stream(), superseded.stream()).toList();
    }
}
