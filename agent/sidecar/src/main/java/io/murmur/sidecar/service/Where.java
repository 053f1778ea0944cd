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
 * A condition on tags, such as {@code role=worker} or {@code role!=worker}.
 *
 * @param equal whether the tag must have the value, or must not
 */
public record Where(String name, boolean equal, String value) {
    /**
     * Reads a condition.
     *
     * @throws IllegalArgumentException for anything else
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

    /** Reads conditions with commas between. No value of a tag has a comma. */
    public static List<Where> parseAll(String text) {
        return Arrays.stream(text.split(",", -1)).map(Where::parse).toList();
    }

    /** Returns whether tags fulfil the condition. Of several tags with its name the first counts. */
    private boolean holds(Tags... said) {
        String found = null;
        for (Tags tags : said) {
            found = found == null ? tags.values().get(name) : found;
        }
        return value.equals(found) == equal;
    }

    /** Returns whether tags fulfil all conditions. Those that come first replace others with the same name. */
    public static boolean all(List<Where> conditions, Tags... said) {
        for (Where condition : conditions) {
            if (!condition.holds(said)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the live members in a zone whose tags fulfil all conditions. */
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
