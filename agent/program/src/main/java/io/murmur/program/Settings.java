package io.murmur.program;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A program's settings. Read all of them in the constructor: a host rejects a setting that the constructor does not
 * read, so that a misspelt name cannot go unnoticed. Each method returns {@code fallback} if the setting is absent, and
 * throws {@link IllegalArgumentException} if it is malformed.
 */
public final class Settings {
    private final Map<String, String> values;
    private final Consumer<String> onRead;

    private Settings(Map<String, String> values, Consumer<String> onRead) {
        this.values = new TreeMap<>(values);
        this.onRead = onRead;
    }

    /** Returns settings with these values, by name. */
    public static Settings of(Map<String, String> values) {
        return new Settings(values, _ -> {});
    }

    /** Returns settings that pass each name that is read to a listener. For hosts. */
    public static Settings of(Map<String, String> values, Consumer<String> onRead) {
        return new Settings(values, onRead);
    }

    public String text(String name, String fallback) {
        return read(name, fallback, "a text", text -> text);
    }

    public int integer(String name, int fallback) {
        return read(name, fallback, "a whole number", Integer::valueOf);
    }

    public double number(String name, double fallback) {
        return read(name, fallback, "a number", text -> new BigDecimal(text).doubleValue());
    }

    public boolean flag(String name, boolean fallback) {
        return read(name, fallback, "true or false", text -> switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException(text);
        });
    }

    /** Reads a number with one of the units {@code ms}, {@code s}, {@code m} and {@code h}, such as {@code 1.5s}. */
    public Duration duration(String name, Duration fallback) {
        return read(name, fallback, "a duration such as 500ms, 2s, 5m or 1h", Settings::parseDuration);
    }

    private static Duration parseDuration(String text) {
        int unitAt = Math.max(0, text.length() - (text.endsWith("ms") ? 2 : 1));
        Duration unit = switch (text.substring(unitAt)) {
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            default -> throw new IllegalArgumentException(text);
        };
        double nanos = new BigDecimal(text.substring(0, unitAt)).doubleValue() * unit.toNanos();
        if (nanos < 0 || nanos > Long.MAX_VALUE) {
            throw new IllegalArgumentException(text);
        }
        return Duration.ofNanos(Math.round(nanos));
    }

    private <T> T read(String name, T fallback, String expected, Function<String, T> parser) {
        onRead.accept(name);
        String text = values.get(name);
        try {
            return text == null ? fallback : parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the setting " + name + " must be " + expected + ", not \"" + text + "\"", e);
        }
    }
}
