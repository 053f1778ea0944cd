package io.murmur.sim.scenario;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Kinds;
import io.murmur.sim.format.Property;
import io.murmur.sim.network.Latency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The documentation of a {@link Key} or a {@link Kind}, for {@code --print-scenario} and the manual.
 *
 * @param defaultValue as written in a file, or described in words if it depends on other keys; empty if there is none
 * @param range the allowed values, in words
 * @param printsRange whether {@code --print-scenario} shows the range; the manual always does
 * @param example a valid value, shown if the default is not a literal
 * @param keys the nested keys; if there are kinds, those that several have
 * @param kinds the variants of a nested value, each with all its keys
 */
record KeyHelp(
        String name,
        String defaultValue,
        String range,
        boolean printsRange,
        String meaning,
        String example,
        List<KeyHelp> keys,
        List<KeyHelp> kinds) {
    private static final String NESTED = "nested keys";
    /** Larger maximums only catch typing errors, so the documentation omits them. */
    private static final long DOCUMENTED_MAX = 1L << 30;

    /** Documents an entire scenario file. */
    static KeyHelp scenario() {
        return new KeyHelp("", "", NESTED, false, "", "", keysOf(Scenario.class), List.of());
    }

    /** Returns the nested key of that name. */
    KeyHelp key(String wanted) {
        return keys.stream().filter(key -> key.name.equals(wanted)).findFirst().orElseThrow();
    }

    /** Returns the nested keys that have no keys of their own. */
    List<KeyHelp> scalars() {
        return keys.stream().filter(key -> !key.range.equals(NESTED)).toList();
    }

    /** Returns whether a key of one of the kinds is among the nested keys, which document it for all kinds. */
    boolean hasKey(KeyHelp key) {
        return keys.stream().anyMatch(shared -> shared.name.equals(key.name));
    }

    /** Returns whether the default can be written in a file as it is. */
    boolean hasLiteralDefault() {
        return !defaultValue.isEmpty() && !defaultValue.contains(" ");
    }

    private static List<KeyHelp> keysOf(Class<?> type) {
        return Property.of(type).stream().map(KeyHelp::of).toList();
    }

    private static KeyHelp of(Property property) {
        Key key = property.key();
        Class<?> type = RegionLayout.formOf(property.itemType());
        Kinds kinds = type.getAnnotation(Kinds.class);
        boolean isNested = kinds != null || !Property.of(type).isEmpty();
        // Optional latencies refer to the network's, which lists the kinds.
        boolean listsKinds = kinds != null && property.component().getType() != Optional.class;
        return new KeyHelp(
                property.name(),
                key.shownDefault().isEmpty() ? property.defaultText() : key.shownDefault(),
                isNested ? NESTED : range(property),
                key.form().isEmpty() && (property.isNumber() || !key.range().isEmpty()),
                key.value(),
                key.example(),
                listsKinds ? sharedKeys(type) : keysOf(type),
                listsKinds ? kindsOf(type) : List.of());
    }

    private static List<KeyHelp> sharedKeys(Class<?> type) {
        if (type == Latency.class) {
            String fallback = type.getAnnotation(Kinds.class).byDefault();
            String names =
                    String.join(", ", kindsOf(type).stream().map(KeyHelp::name).toList());
            return List.of(new KeyHelp(Kind.KEY, fallback, names, false, "the distribution", "", List.of(), List.of()));
        }
        return keysOf(type == Fault.class ? FaultSchedule.class : Operation.Count.class); // a count has no others
    }

    private static List<KeyHelp> kindsOf(Class<?> type) {
        return Stream.of(type.getAnnotation(Kinds.class).value())
                .map(KeyHelp::kind)
                .toList();
    }

    private static KeyHelp kind(Class<?> type) {
        Kind kind = type.getAnnotation(Kind.class);
        Stream<KeyHelp> schedule = keysOf(FaultSchedule.class).stream()
                .filter(key -> Fault.class.isAssignableFrom(type)
                        && FaultSchedule.keys(type).contains(key.name));
        List<KeyHelp> keys = Stream.concat(schedule, keysOf(type).stream()).toList();
        String example = "{kind: " + kind.name() + ", " + kind.example() + "}";
        return new KeyHelp(kind.name(), "", NESTED, false, kind.meaning(), example, keys, List.of());
    }

    private static String range(Property property) {
        Key key = property.key();
        if (!key.range().isEmpty() || !key.form().isEmpty()) {
            return key.range() + key.form();
        }
        if (!property.isNumber()) {
            return property.words().isEmpty() ? property.expected() : String.join(", ", property.words());
        }
        if (property.max() < DOCUMENTED_MAX) {
            return String.format(Locale.ROOT, "%d to %,d", key.min(), property.max());
        }
        return key.min() < 0 ? "any integer" : key.min() + " or more";
    }
}
