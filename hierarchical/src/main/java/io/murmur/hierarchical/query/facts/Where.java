package io.murmur.hierarchical.query.facts;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * A tag condition, such as {@code role=worker} or {@code role!=worker}. A tag with commas is a list, which
 * equals each of its items.
 *
 * @param equal true for {@code =}, false for {@code !=}
 */
public record Where(String name, boolean equal, String value) {
    /**
     * Parses a condition.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Where parse(String text) {
        int equals = text.indexOf('=');
        boolean not = equals > 0 && text.charAt(equals - 1) == '!';
        String name = text.substring(0, Math.max(0, not ? equals - 1 : equals)).strip();
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a condition has the form role=worker or role!=worker: \"" + text
                    + "\"; give each item of a list its own");
        }
        return new Where(name, !not, text.substring(equals + 1).strip());
    }

    /** Parses comma-separated conditions. Each names one item of a list. */
    public static List<Where> parseAll(String text) {
        return Arrays.stream(text.split(",", -1)).map(Where::parse).toList();
    }

    /** Returns whether an agent's tags meet all conditions. */
    public static boolean all(List<Where> conditions, Map<String, String> tags) {
        return all(conditions, tags, Collections.emptyMap());
    }

    /** Returns whether an instance meets all conditions. Its own tags take precedence over its agent's. */
    public static boolean all(List<Where> conditions, Map<String, String> tags, Map<String, String> agentTags) {
        for (Where condition : conditions) {
            String found = tags.getOrDefault(condition.name, agentTags.get(condition.name));
            if ((found != null && condition.isIn(found)) != condition.equal) {
                return false;
            }
        }
        return true;
    }

    private boolean isIn(String tag) {
        return tag.indexOf(',') < 0 ? tag.equals(value) : ("," + tag + ",").contains("," + value + ",");
    }
}
