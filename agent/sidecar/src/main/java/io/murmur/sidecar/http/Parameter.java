package io.murmur.sidecar.http;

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
    public static final Parameter TTL = query(
            "ttl",
            "How long the entry stays, such as `30s`, from `1s` to `3650d`. Then it ends by itself.",
            Text.ANY,
            null);
    public static final Parameter LIFETIME = query(
            "lifetime",
            "With `owner` the entry is there only while the agent that writes it is a live member.",
            new Choice("owner", "unlimited"),
            "unlimited");
    public static final Parameter COPIES = query(
            "copies", "Agents that must hold the entry before the answer, this one included.", new Range(1, 128), "1");
    public static final Parameter WITHIN =
            query("within", "How long to wait for the copies, such as `500ms`. At most `1m`.", Text.ANY, "5s");
    public static final Parameter WAIT =
            query("wait", "How long to wait for the result, such as `30s`. At most `1h`.", Text.ANY, "0s");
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

    private static Parameter query(String name, String words, Values values, @Nullable String standard) {
        return new Parameter(name, false, words, values, standard);
    }

    private static Parameter header(String name, String words) {
        return new Parameter(name, true, words, Text.ANY, null);
    }

    /** Makes the refusal of a value that is not allowed. */
    public ApiException refused() {
        return new ApiException(Problem.badRequest(name + " must be " + values));
    }
}
