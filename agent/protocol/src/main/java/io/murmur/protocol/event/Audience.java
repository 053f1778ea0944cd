package io.murmur.protocol.event;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import java.nio.charset.StandardCharsets;

/**
 * The filter that selects the recipients of an event.
 *
 * @param zone recipients are in this zone or below it; {@link Zone#NONE} matches any zone
 * @param where a tag filter; empty matches any tags
 */
public record Audience(Zone zone, String where) {
    /** The maximum length of a tag filter, in bytes of UTF-8. */
    public static final int WHERE_BYTES_MAX = 128;

    /** Matches every agent. */
    public static final Audience ALL = new Audience(Zone.NONE, "");

    public Audience {
        if (where.getBytes(StandardCharsets.UTF_8).length > WHERE_BYTES_MAX) {
            throw new IllegalArgumentException("tag filter is longer than " + WHERE_BYTES_MAX + " bytes");
        }
    }

    /** Evaluates a tag filter against a member's tags. */
    @FunctionalInterface
    public interface Tags {
        /** For agents without tags: matches only the empty filter. */
        Tags NONE = (member, where) -> where.isEmpty();

        boolean match(Member member, String where);
    }

    /** Returns whether a member is a recipient. */
    public boolean includes(Member member, Tags tags) {
        return member.zone().shared(zone) == zone.depth() && (where.isEmpty() || tags.match(member, where));
    }
}
