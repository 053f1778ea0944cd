package io.murmur.sim.merging;

import io.murmur.crdt.ChangeOutcome;
import io.murmur.crdt.Siblings;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the values must be once every change has reached every agent. It follows from the accepted changes and from the
 * entries that each writer had, and uses none of the kernel's merge rules.
 */
final class Model {
    private final Map<String, BigInteger> numbers = new TreeMap<>();

    /** The writes that no later write or removal has observed, by value and element. */
    private final Map<String, List<Write>> writes = new TreeMap<>();

    private record Write(Hash position, String value) {}

    void added(String counter, long amount) {
        numbers.merge(counter, BigInteger.valueOf(amount), BigInteger::add);
    }

    /**
     * Records an accepted change.
     *
     * @param observed the writer's state before the change
     */
    void changed(ValueChange change, State observed, ChangeOutcome outcome) {
        switch (change) {
            case ValueChange.Offer(ValueKind kind, String name, long number) ->
                numbers.merge(
                        name,
                        BigInteger.valueOf(number),
                        kind == ValueKind.MAXIMUM ? BigInteger::max : BigInteger::min);
            case ValueChange.DeleteCounter(String name) -> numbers.remove(name);
            case ValueChange.Remove remove -> removeObserved(label(remove.name(), remove.element()), observed);
            case ValueChange.PutAll _ -> throw new IllegalArgumentException("the workload writes no batches");
            case ValueChange.Put put -> {
                String label = label(put.name(), put.element());
                removeObserved(label, observed);
                if (outcome instanceof ChangeOutcome.Written(List<Entry> entries)) {
                    writes.computeIfAbsent(label, _ -> new ArrayList<>())
                            .add(new Write(entries.getFirst().key(), text(put.value())));
                }
            }
        }
    }

    private void removeObserved(String label, State observed) {
        List<Write> live = writes.get(label);
        if (live != null && live.removeIf(write -> observed.get(write.position) != null) && live.isEmpty()) {
            writes.remove(label);
        }
    }

    /** Returns the expected values, in the form of {@link #read}. */
    Map<String, String> expected() {
        Map<String, String> values = new TreeMap<>();
        numbers.forEach((name, number) -> values.put(name, number.toString()));
        writes.forEach((label, live) -> values.put(label, sorted(live.stream().map(Write::value))));
        return values;
    }

    /** Returns what an agent reads: each number, and the concurrent values of each element. */
    static Map<String, String> read(Parts parts) {
        Map<String, String> values = new TreeMap<>();
        for (ValueKind kind : ValueKind.values()) {
            for (String name : parts.names(kind, null, Integer.MAX_VALUE)) {
                if (kind == ValueKind.COUNTER) {
                    values.put(name, Counter.read(parts, name).total().sum().toString());
                } else if (kind.isExtreme()) {
                    values.put(
                            name,
                            Long.toString(Objects.requireNonNull(parts.extreme(kind, name))
                                    .number()));
                } else {
                    parts.page(kind, name, null, Integer.MAX_VALUE).forEach(element -> read(element, values));
                }
            }
        }
        return values;
    }

    private static void read(List<Part> element, Map<String, String> values) {
        Part any = element.getFirst();
        Stream<String> current = Siblings.of(element).current().stream().map(part -> text(part.value()));
        values.put(label(any.name(), any.text()), sorted(current));
    }

    /** Returns the numbers and elements of the selected names. */
    static Map<String, String> only(Predicate<String> names, Map<String, String> values) {
        Map<String, String> selected = new TreeMap<>(values);
        selected.keySet().removeIf(label -> !names.test(label.split("\\[", 2)[0]));
        return selected;
    }

    private static String label(String name, String element) {
        return name + "[" + element + "]";
    }

    private static String text(Bytes value) {
        return value.length() == 0 ? "present" : value.text();
    }

    private static String sorted(Stream<String> values) {
        return values.sorted().collect(Collectors.joining(" and "));
    }
}
