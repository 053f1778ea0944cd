package io.murmur.sidecar.api.http;

import io.murmur.config.ConfigDuration;
import io.murmur.protocol.expiry.Lifetime;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query parameter or request header. Both request parsing and the OpenAPI description are driven by it.
 *
 * @param header whether it is a header
 * @param description in Markdown, for the manual
 * @param values the allowed values
 * @param defaultValue null if there is none
 */
public record Parameter(
        String name,
        boolean header,
        String description,
        Values values,
        @Nullable String defaultValue) {
    public static final Parameter SCOPE = query(
            "scope",
            "The scope of the keys. An entry is identified by its scope and its key.",
            new Choice("agent", "group", "swarm"),
            "swarm");
    public static final Parameter PREFIX = query(
            "prefix",
            "Selects the keys that start with this prefix. Repeat it to match any of several prefixes.",
            Text.ANY,
            null);
    public static final Parameter WRITERS = query(
            "writers",
            "The only agents that may write the key: comma-separated names or ids, or `self`. They are part of the key.",
            Text.ANY,
            null);
    public static final Parameter LIMIT =
            query("limit", "The maximum number of entries in a page.", new Range(1, 10_000), "100");
    public static final Parameter AFTER = query("after", "The `next` value of the previous page.", Text.ANY, null);
    public static final Parameter UNDER = query(
            "under",
            "The root to prove against: this agent's `state` root, or the `swarm` root that all groups share.",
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
            "An `ephemeral` entry exists only while the agent that wrote it is a live member. `owner` is its old name.",
            new Choice("ephemeral", "owner", "unlimited"),
            "unlimited");
    public static final Parameter COPIES = query(
            "copies",
            "The number of agents, including this one, that must have the entry before the response is sent.",
            new Range(1, 128),
            "1");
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
            query("of", "What to watch.", new Choice("entries", "members", "all"), "entries");
    public static final Parameter INTERNAL = query(
            "internal",
            "Whether a watch without `prefix` or `writers` includes the agents' internal entries. A list always hides them.",
            new Choice("hide", "show"),
            "hide");
    public static final Parameter SINCE =
            query("since", "The `id` of the last event received. The watch resumes after it.", Text.ANY, null);

    public static final Parameter LAST_EVENT_ID = header("Last-Event-ID", "The same as `since`, but takes precedence.");
    public static final Parameter IF_MATCH = header(
            "If-Match", "The entry must have one of these versions, each in quotes. With `*`, the entry must exist.");
    public static final Parameter IF_NONE_MATCH =
            header("If-None-Match", "The entry must have none of these versions. With `*`, the entry must not exist.");

    /**
     * The allowed values of a parameter. Except for {@link Text}, {@code toString} describes them for messages and the
     * manual.
     */
    sealed interface Values {}

    /** One of a fixed set of strings. */
    public record Choice(List<String> options) implements Values {
        public Choice(String... options) {
            this(List.of(options));
        }

        @Override
        public String toString() {
            return String.join(", ", options.subList(0, options.size() - 1)) + " or " + options.getLast();
        }
    }

    /** An integer from {@code min} to {@code max} inclusive. */
    public record Range(int min, int max) implements Values {
        @Override
        public String toString() {
            return "a number from " + min + " to " + max;
        }
    }

    /** An integer in a range, or one word. */
    public record RangeOrWord(Range range, String word) implements Values {
        @Override
        public String toString() {
            return range + ", or " + word;
        }
    }

    /** A duration such as {@code 500ms}, from {@code min} to {@code max} inclusive. */
    record DurationRange(Duration min, Duration max) implements Values {
        @Override
        public String toString() {
            return "a duration from " + new ConfigDuration(min.toNanos()) + " to " + new ConfigDuration(max.toNanos());
        }
    }

    /** Any string. The handler may validate it further. */
    public enum Text implements Values {
        ANY,
        /** Any string, but the parameter is mandatory. */
        REQUIRED
    }

    /** Creates a string parameter without a default. */
    public static Parameter query(String name, String description) {
        return query(name, description, Text.ANY, null);
    }

    /** Creates a boolean parameter that defaults to false. */
    public static Parameter flag(String name, String description) {
        return query(name, description, new Choice("true", "false"), "false");
    }

    /**
     * Creates a query parameter for a duration from {@code min} to {@code max} inclusive. {@link ApiRequest#duration} reads it.
     *
     * @param defaultValue the default, such as {@code 5s}; null if there is none
     */
    public static Parameter duration(
            String name, String description, Duration min, Duration max, @Nullable String defaultValue) {
        return query(name, description, new DurationRange(min, max), defaultValue);
    }

    private static Parameter query(String name, String description, Values values, @Nullable String defaultValue) {
        return new Parameter(name, false, description, values, defaultValue);
    }

    private static Parameter header(String name, String description) {
        return new Parameter(name, true, description, Text.ANY, null);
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
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(name + " must be " + values + ", with one unit, as in 90s");
        } catch (ArithmeticException e) {
            // out of range
        }
        throw invalid();
    }

    /** Returns the 400 error for a value that is not allowed. */
    public ApiException invalid() {
        return ApiException.badRequest(name + " must be " + values);
    }
}
