package io.murmur.sim.scenario;

import java.util.List;

/**
 * The documentation of a {@link Key}, for {@code --print-scenario} and the manual.
 *
 * @param defaultValue as written in a file, or described in words if it depends on other keys; empty if there is none
 * @param range the allowed values, in words
 * @param printsRange whether {@code --print-scenario} shows the range; the manual always does
 * @param example a valid value, shown if the default is not a literal
 * @param keys the nested keys
 * @param kinds the variants of a nested value, each with further keys
 */
record KeyHelp(
        String defaultValue,
        String range,
        boolean printsRange,
        String meaning,
        String example,
        List<Key<?>> keys,
        List<KeyGroup<?>> kinds) {

    static KeyHelp of(String defaultValue, String range, String meaning, String example) {
        return new KeyHelp(defaultValue, range, true, meaning, example, List.of(), List.of());
    }

    /** Documents a key whose meaning already implies the allowed values. */
    static KeyHelp ofChoice(String defaultValue, String range, String meaning) {
        return new KeyHelp(defaultValue, range, false, meaning, "", List.of(), List.of());
    }

    /** Documents a key whose value is a mapping, or a list of mappings. */
    static KeyHelp ofNested(
            String defaultValue, String meaning, String example, List<Key<?>> keys, List<KeyGroup<?>> kinds) {
        return new KeyHelp(defaultValue, "nested keys", false, meaning, example, keys, kinds);
    }

    /** Returns whether a key of one of the kinds is among the nested keys, which document it for all kinds. */
    boolean hasKey(Key<?> key) {
        return keys.stream().anyMatch(shared -> shared.name().equals(key.name()));
    }

    /** Returns whether the default can be written in a file as it is. */
    boolean hasLiteralDefault() {
        return !defaultValue.isEmpty() && !defaultValue.contains(" ");
    }
}
