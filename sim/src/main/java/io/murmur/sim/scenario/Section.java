package io.murmur.sim.scenario;

import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to one mapping of a scenario file. Records which keys were requested, so that {@link #end} can reject
 * all others. An invalid value throws a {@link ScenarioException} with its position.
 */
final class Section {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ms|s|m|h)");

    private final YamlNode self;
    private final @Nullable Section parent;
    private final Map<String, Yaml.Field> fields;
    private final Set<String> known = new LinkedHashSet<>();
    private final IdentityHashMap<Key<?>, Object> values = new IdentityHashMap<>();

    private Section(YamlNode self, @Nullable Section parent) {
        if (!(self.value() instanceof Yaml.Mapping) && !self.isBlank()) {
            throw self.expected("keys with values");
        }
        this.self = self;
        this.parent = parent;
        this.fields = self.value() instanceof Yaml.Mapping mapping ? mapping.fields() : Map.of();
    }

    static Section of(YamlNode root) {
        return new Section(root, null);
    }

    /** Returns the mapping itself, for errors that concern several of its keys. */
    YamlNode place() {
        return self;
    }

    /** Returns the enclosing section. The root has none. */
    Section parent() {
        return Objects.requireNonNull(parent);
    }

    boolean isEmpty() {
        return fields.isEmpty();
    }

    /** Returns whether a key is present, and marks it as known. */
    boolean has(String key) {
        known.add(key);
        return fields.containsKey(key);
    }

    /** Returns the value of a key. It is read only once, so keys may depend on each other in any order. */
    @SuppressWarnings("unchecked")
    <T> T get(Key<T> key) {
        Object value = values.get(key);
        if (value == null) {
            value = key.reader().apply(this);
            values.put(key, value);
        }
        return (T) value;
    }

    /** Returns a nested mapping, which is empty if the key is absent. */
    Section section(String key) {
        return new Section(node(key), this);
    }

    /** Returns a list of mappings, which is empty if the key is absent. */
    List<Section> sections(String key) {
        return items(node(key)).stream().map(item -> new Section(item, this)).toList();
    }

    /** Reads an integer from {@code min} to {@code max}. */
    long whole(String key, long fallback, long min, long max) {
        return has(key) ? whole(node(key), min, max) : fallback;
    }

    private static long whole(YamlNode node, long min, long max) {
        String what = "a whole number from " + min + " to " + max;
        String text = text(node, what);
        try {
            long value = Long.parseLong(text.replace("_", ""));
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            throw node.expected(what + ", not \"" + text + "\"");
        }
        throw node.expected(what + ", not " + text);
    }

    /** Reads one integer from {@code min} to {@code max}, or a non-empty list of them. */
    List<Integer> wholes(String key, int fallback, int min, int max) {
        if (!has(key)) {
            return List.of(fallback);
        }
        YamlNode node = node(key);
        List<YamlNode> items = node.value() instanceof Yaml.Sequence ? items(node) : List.of(node);
        if (items.isEmpty()) {
            throw node.expected("at least one number");
        }
        return items.stream().map(item -> (int) whole(item, min, max)).toList();
    }

    /** Reads a number from 0 to {@code max}. */
    double number(String key, double fallback, double max) {
        if (!has(key)) {
            return fallback;
        }
        String what = "a number from 0 to " + max;
        String text = text(node(key), what);
        try {
            double value = Double.parseDouble(text);
            if (value >= 0 && value <= max) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            throw node(key).expected(what + ", not \"" + text + "\"");
        }
        throw node(key).expected(what + ", not " + text);
    }

    double share(String key) {
        return number(key, 0, 1);
    }

    boolean flag(String key, boolean fallback) {
        if (!has(key)) {
            return fallback;
        }
        String text = text(node(key), "true or false");
        return switch (text) {
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            default -> throw node(key).expected("true or false, not \"" + text + "\"");
        };
    }

    /** Reads a duration such as {@code 400ms}, {@code 2s}, {@code 1m} or {@code 1h}, in nanoseconds. */
    long nanos(String key, long fallback, Duration max) {
        if (!has(key)) {
            return fallback;
        }
        String what = "a time such as 400ms or 2s, at most " + max.toSeconds() + "s";
        String text = text(node(key), what);
        Matcher duration = DURATION.matcher(text);
        if (duration.matches()) {
            long unit = switch (duration.group(2)) {
                case "ms" -> 1_000_000;
                case "s" -> 1_000_000_000;
                case "m" -> 60_000_000_000L;
                default -> 3_600_000_000_000L;
            };
            double nanos = Double.parseDouble(duration.group(1)) * unit;
            if (nanos <= max.toNanos()) {
                return Math.round(nanos);
            }
        }
        throw node(key).expected(what + ", not \"" + text + "\"");
    }

    /** Reads free text, which is empty if the key is absent. */
    String text(String key) {
        return has(key) ? text(node(key), "text") : "";
    }

    /** Reads a mapping from any names to texts, which is empty if the key is absent. */
    Map<String, String> texts(String key) {
        Section mapping = section(key);
        Map<String, String> texts = new TreeMap<>();
        mapping.fields.keySet().forEach(name -> texts.put(name, text(mapping.node(name), "one value")));
        return texts;
    }

    /** Reads one of the allowed words. */
    String word(String key, String fallback, List<String> allowed) {
        return has(key) ? word(node(key), allowed) : fallback;
    }

    /** Reads a list of allowed words. */
    List<String> words(String key, List<String> allowed) {
        return items(node(key)).stream().map(item -> word(item, allowed)).toList();
    }

    /** Reads one allowed word or a non-empty list of them. The result is empty if the key is absent. */
    List<String> some(String key, List<String> allowed) {
        if (!has(key)) {
            return List.of();
        }
        YamlNode node = node(key);
        List<YamlNode> items = node.value() instanceof Yaml.Sequence ? items(node) : List.of(node);
        if (items.isEmpty()) {
            throw node.expected("at least one of " + String.join(", ", allowed));
        }
        return items.stream().map(item -> word(item, allowed)).distinct().toList();
    }

    /** Reads a list of distinct names. */
    List<String> names(String key) {
        List<String> names = new ArrayList<>();
        for (YamlNode item : items(node(key))) {
            String name = text(item, "a name");
            if (names.contains(name)) {
                throw item.expected("a name other than " + name + ", which is already in use");
            }
            names.add(name);
        }
        return names;
    }

    /** Rejects the first key that was never requested, and suggests the closest known key. */
    void end() {
        List<String> names = List.copyOf(known);
        fields.forEach((key, field) -> {
            if (!known.contains(key)) {
                throw self.child(key, new Yaml.Null(field.at()))
                        .expected("one of " + String.join(", ", names) + suggestion(key, names));
            }
        });
    }

    private YamlNode node(String key) {
        known.add(key);
        Yaml.Field field = fields.get(key);
        return self.child(key, field == null ? new Yaml.Null(self.value().at()) : field.value());
    }

    private static List<YamlNode> items(YamlNode node) {
        if (node.value() instanceof Yaml.Sequence sequence) {
            return IntStream.range(0, sequence.items().size())
                    .mapToObj(i -> node.item(i, sequence.items().get(i)))
                    .toList();
        }
        if (node.isBlank()) {
            return List.of();
        }
        throw node.expected("a list");
    }

    private static String word(YamlNode node, List<String> allowed) {
        String what = "one of " + String.join(", ", allowed);
        String text = text(node, what);
        if (!allowed.contains(text)) {
            throw node.expected(what + ", not \"" + text + "\"" + suggestion(text, allowed));
        }
        return text;
    }

    private static String text(YamlNode node, String what) {
        if (node.value() instanceof Yaml.Scalar scalar && !node.isBlank()) {
            return scalar.text();
        }
        throw node.expected(what);
    }

    private static String suggestion(String word, List<String> known) {
        return ClosestWord.find(word, known, Math.max(1, word.length() / 2))
                .map(closest -> "; did you mean " + closest + "?")
                .orElse("");
    }
}
