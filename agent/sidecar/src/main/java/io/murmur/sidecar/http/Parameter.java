package io.murmur.sidecar.http;

import io.murmur.config.ConfigDuration;
import io.murmur.protocol.ending.Lifetime;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parameter of the query, or a header. The server reads requests by these, and the description of the API is made from them.
 *
 * @param header whether it is a header
 * @param words what it means
 * @param values the values that are allowed
 * @param standard the default; null if there is none
 */
public record Parameter(
        String name,
        boolean header,
        String words,
        Values values,
        @Nullable String standard) {
    public static final Parameter SCOPE = query(
            "scope",
            "The scope of the keys. An entry is named by its scope and its key.",
            new Choice("agent", "group", "swarm"),
            "swarm");
    public static final Parameter PREFIX = query(
            "prefix",
            "Only keys that begin with this text. It may be repeated, for keys that begin with any of them.",
            Text.ANY,
            null);
    public static final Parameter WRITERS = query(
            "writers",
            "The only agents that may write the key: names or ids with commas between, or `self`. They are a part of the key.",
            Text.ANY,
            null);
    public static final Parameter LIMIT = query("limit", "The most entries of one page.", new Range(1, 10_000), "100");
    public static final Parameter AFTER = query("after", "The `next` of the page before.", Text.ANY, null);
    public static final Parameter UNDER = query(
            "under",
            "The root that the proof leads to: that of this agent's `state`, or the one that all groups of the `swarm` share.",
            new Choice("state", "swarm"),
            "state");
    public static final Parameter TTL = duration(
            "ttl",
            "The time to live of the entry, such as `30s`, from `1s` to `3650d`.",
            Duration.ofMillis(Lifetime.MILLIS_MIN),
            Duration.ofMillis(Lifetime.MILLIS_MAX),
            null);
    public static final Parameter LIFETIME = query(
            "lifetime",
            "With `owner` the entry is there only while the agent that writes it is a live member.",
            new Choice("owner", "unlimited"),
            "unlimited");
    public static final Parameter COPIES = query(
            "copies", "Agents that must hold the entry before the answer, this one included.", new Range(1, 128), "1");
    public static final Parameter WITHIN = duration(
            "within",
            "How long to wait for the copies, such as `500ms`. At most `1m`.",
            Duration.ZERO,
            Duration.ofMinutes(1),
            "5s");
    public static final Parameter WAIT = duration(
            "wait",
            "How long to wait for the result, such as `30s`. At most `1h`.",
            Duration.ZERO,
            Duration.ofHours(1),
            "0s");
    public static final Parameter OF =
            query("of", "What to follow.", new Choice("entries", "members", "all"), "entries");
    public static final Parameter INTERNAL = query(
            "internal",
            "Whether a watch without `prefix` and `writers` has the entries that agents write for themselves. A list hides them.",
            new Choice("hide", "show"),
            "hide");
    public static final Parameter SINCE =
            query("since", "The `id` of the last event that was received.", Text.ANY, null);

    public static final Parameter LAST_EVENT_ID = header("Last-Event-ID", "The same as `since`, and wins over it.");
    public static final Parameter IF_MATCH = header(
            "If-Match", "The entry must have one of these versions, each in quotes. With `*` any entry will do.");
    public static final Parameter IF_NONE_MATCH =
            header("If-None-Match", "The entry must have none of these versions. With `*` there must be no entry.");

    /** The values that a parameter may have. */
    sealed interface Values {}

    /** One of some words. */
    public record Choice(List<String> words) implements Values {
        public Choice(String... words) {
            this(List.of(words));
        }

        /** For people. */
        @Override
        public String toString() {
            return String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
        }
    }

    /** A whole number between these two, or one of them. */
    public record Range(int min, int max) implements Values {
        /** For people. */
        @Override
        public String toString() {
            return "a number from " + min + " to " + max;
        }
    }

    /** A duration such as {@code 500ms}, from {@code min} to {@code max} inclusive. */
    record DurationRange(Duration min, Duration max) implements Values {
        @Override
        public String toString() {
            return "a duration from " + new ConfigDuration(min.toNanos()) + " to " + new ConfigDuration(max.toNanos());
        }
    }

    /** Any text. The code that reads it may know more. */
    public enum Text implements Values {
        ANY,
        /** Any text, but the parameter must be sent. */
        REQUIRED
    }

    /** Makes a parameter that may be any text, and has no default. */
    public static Parameter query(String name, String words) {
        return query(name, words, Text.ANY, null);
    }

    /** Makes a parameter that is {@code true} or {@code false}, and false by default. */
    public static Parameter flag(String name, String words) {
        return query(name, words, new Choice("true", "false"), "false");
    }

    /**
     * Creates a query parameter for a duration from {@code min} to {@code max} inclusive. {@link ApiRequest#duration} reads it.
     *
     * @param standard the default, such as {@code 5s}; null if there is none
     */
    public static Parameter duration(String name, String words, Duration min, Duration max, @Nullable String standard) {
        return query(name, words, new DurationRange(min, max), standard);
    }

    private static Parameter query(String name, String words, Values values, @Nullable String standard) {
        return new Parameter(name, false, words, values, standard);
    }

    private static Parameter header(String name, String words) {
        return new Parameter(name, true, words, Text.ANY, null);
    }

    /** Parses a value of this duration parameter. Throws a 400 problem if it is malformed or out of range. */
    public Duration parseDuration(String text) throws ApiException {
        try {
            Duration duration = Duration.ofNanos(ConfigDuration.parse(text).nanos());
            if (values instanceof DurationRange(Duration min, Duration max)
                    && duration.compareTo(min) >= 0
                    && duration.compareTo(max) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            // rejected below
        }
        throw refused();
    }

    /** Makes the refusal of a value that is not allowed. */
    public ApiException refused() {
        return new ApiException(Problem.badRequest(name + " must be " + values));
    }
}
