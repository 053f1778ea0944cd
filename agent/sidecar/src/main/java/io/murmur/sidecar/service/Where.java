package io.murmur.sidecar.service;

import io.murmur.config.Tags;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;

/**
 * A tag condition, such as {@code role=worker} or {@code role!=worker}.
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
            throw new IllegalArgumentException(
                    "a condition has the form role=worker or role!=worker: \"" + text + "\"");
        }
        return new Where(name, !not, text.substring(equals + 1).strip());
    }

    /** Parses comma-separated conditions. Tag values cannot contain commas. */
    public static List<Where> parseAll(String text) {
        return Arrays.stream(text.split(",", -1)).map(Where::parse).toList();
    }

    private boolean matches(Tags... tagSets) {
        String found = null;
        for (Tags tags : tagSets) {
            found = found == null ? tags.values().get(name) : found;
        }
        return value.equals(found) == equal;
    }

    /** Returns whether tags meet all conditions. If several sets have a tag, the first wins. */
    public static boolean all(List<Where> conditions, Tags... tagSets) {
        for (Where condition : conditions) {
            if (!condition.matches(tagSets)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the live members of a zone whose tags meet all conditions. */
    public static List<Member> members(Roster roster, Zone zone, List<Where> conditions, LongFunction<Tags> tags) {
        List<Member> found = new ArrayList<>();
        int depth = zone.depth();
        roster.forEach(member -> {
            if (member.status().live()
                    && (depth == 0 || member.zone().shared(zone) == depth)
                    && all(conditions, tags.apply(member.id()))) {
                found.add(member);
            }
        });
        return found;
    }
}
