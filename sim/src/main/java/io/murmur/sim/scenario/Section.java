package io.murmur.sim.scenario;

import io.murmur.sim.scenario.YamlNode.Fields;
import io.murmur.sim.scenario.YamlNode.Items;
import io.murmur.sim.scenario.YamlNode.Place;
import io.murmur.sim.scenario.YamlNode.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of one place in a scenario. They are taken one after the other, and a key that is left over is an error. */
final class Section {
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ms|s|m|h)");

    private final Fields fields;
    private final Map<String, Place> known = new LinkedHashMap<>();

    private Section(Fields fields) {
        this.fields = fields;
    }

    static Section of(YamlNode node) {
        if (node instanceof Fields fields) {
            return new Section(fields);
        }
        if (node instanceof Scalar(Place place, String text) && text.isEmpty()) {
            return new Section(new Fields(place, Map.of(), Map.of()));
        }
        throw node.place().expected("keys with values");
    }

    Place place() {
        return fields.place();
    }

    boolean isEmpty() {
        return fields.fields().isEmpty();
    }

    boolean has(String key) {
        known.put(key, place());
        return fields.fields().containsKey(key);
    }

    private YamlNode node(String key) {
        return has(key) ? Objects.requireNonNull(fields.fields().get(key)) : new Scalar(place(), "");
    }

    Section section(String key) {
        return of(node(key));
    }

    List<Section> sections(String key) {
        return items(key).stream().map(Section::of).toList();
    }

    private List<YamlNode> items(String key) {
        return switch (node(key)) {
            case Items items -> items.items();
            case Scalar scalar when scalar.text().isEmpty() -> List.of();
            case Scalar scalar -> throw scalar.place().expected("a list");
            case Fields other -> throw other.place().expected("a list");
        };
    }

    /** Takes a whole number within bounds. */
    long whole(String key, long otherwise, long least, long most) {
        if (!has(key)) {
            return otherwise;
        }
        String what = "a whole number from " + least + " to " + most;
        String text = text(key, what);
        try {
            long value = Long.parseLong(text.replace("_", ""));
            if (value >= least && value <= most) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            throw node(key).place().expected(what + ", not \"" + text + "\"");
        }
        throw node(key).place().expected(what + ", not " + text);
    }

    int whole(String key, int otherwise) {
        return (int) whole(key, otherwise, 0, Integer.MAX_VALUE);
    }

    /** Takes a number from 0 to a bound. */
    double number(String key, double otherwise, double most) {
        if (!has(key)) {
            return otherwise;
        }
        String what = "a number from 0 to " + most;
        String text = text(key, what);
        try {
            double value = Double.parseDouble(text);
            if (value >= 0 && value <= most) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            throw node(key).place().expected(what + ", not \"" + text + "\"");
        }
        throw node(key).place().expected(what + ", not " + text);
    }

    double share(String key) {
        return number(key, 0, 1);
    }

    boolean flag(String key, boolean otherwise) {
        if (!has(key)) {
            return otherwise;
        }
        String text = text(key, "true or false");
        return switch (text) {
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            default -> throw node(key).place().expected("true or false, not \"" + text + "\"");
        };
    }

    /** Takes a time such as {@code 400ms}, {@code 2s}, {@code 1m} or {@code 1h}, in nanoseconds. */
    long nanos(String key, long otherwise, Duration most) {
        if (!has(key)) {
            return otherwise;
        }
        String what = "a time such as 400ms or 2s, at most " + most.toSeconds() + "s";
        String text = text(key, what);
        Matcher time = TIME.matcher(text);
        if (time.matches()) {
            long unit = switch (time.group(2)) {
                case "ms" -> 1_000_000;
                case "s" -> 1_000_000_000;
                case "m" -> 60_000_000_000L;
                default -> 3_600_000_000_000L;
            };
            double nanos = Double.parseDouble(time.group(1)) * unit;
            if (nanos <= most.toNanos()) {
                return Math.round(nanos);
            }
        }
        throw node(key).place().expected(what + ", not \"" + text + "\"");
    }

    /** Takes any words; none if the key is absent. */
    String words(String key) {
        return has(key) ? text(key, "some words") : "";
    }

    /** Takes one of some words. */
    String word(String key, String otherwise, List<String> words) {
        return has(key) ? word(node(key), words) : otherwise;
    }

    /** Takes a list of some words. */
    List<String> words(String key, List<String> words) {
        return items(key).stream().map(item -> word(item, words)).toList();
    }

    /** Takes one of some words, or a list of them; none if the key is absent. */
    List<String> some(String key, List<String> words) {
        if (!has(key)) {
            return List.of();
        }
        YamlNode node = node(key);
        List<YamlNode> items = node instanceof Items several ? several.items() : List.of(node);
        if (items.isEmpty()) {
            throw node.place().expected("at least one of " + String.join(", ", words));
        }
        return items.stream().map(item -> word(item, words)).distinct().toList();
    }

    /** Takes a list of any words, each once. */
    List<String> names(String key) {
        List<String> names = new ArrayList<>();
        for (YamlNode item : items(key)) {
            String name = text(item, "a name");
            if (names.contains(name)) {
                throw item.place().expected("another name than " + name + ", which there is already");
            }
            names.add(name);
        }
        return names;
    }

    private static String word(YamlNode node, List<String> words) {
        String what = "one of " + String.join(", ", words);
        String text = text(node, what);
        if (!words.contains(text)) {
            throw node.place().expected(what + ", not \"" + text + "\"" + meant(text, words));
        }
        return text;
    }

    private String text(String key, String what) {
        return text(node(key), what);
    }

    private static String text(YamlNode node, String what) {
        if (node instanceof Scalar scalar && !scalar.text().isEmpty()) {
            return scalar.text();
        }
        throw node.place().expected(what);
    }

    /** Refuses the first key that is left over, and names the key that was probably meant. */
    void end() {
        List<String> names = List.copyOf(known.keySet());
        for (Map.Entry<String, Place> key : fields.keys().entrySet()) {
            if (!known.containsKey(key.getKey())) {
                throw key.getValue().expected("one of " + String.join(", ", names) + meant(key.getKey(), names));
            }
        }
    }

    /** Returns the word that was probably meant, if one is near enough. */
    private static String meant(String word, List<String> words) {
        String nearest = nearest(word, words);
        return distance(word, nearest) <= Math.max(1, word.length() / 2) ? "; did you mean " + nearest + "?" : "";
    }

    private static String nearest(String word, List<String> words) {
        String nearest = words.getFirst();
        for (String each : words) {
            if (distance(word, each) < distance(word, nearest)) {
                nearest = each;
            }
        }
        return nearest;
    }

    /** Returns how many letters differ: the least number to change, insert or leave out (Levenshtein 1966). */
    private static int distance(String one, String other) {
        String a = one.toLowerCase(Locale.ROOT);
        String b = other.toLowerCase(Locale.ROOT);
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(change, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
