package io.murmur.protocol.roster;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import java.nio.charset.StandardCharsets;

/**
 * A claim about one agent: its address, and whether it runs.
 *
 * @param id the agent's 64-bit identifier
 * @param address where it receives datagrams
 * @param incarnation at least 0; only the agent itself raises it, to refute a claim or after a restart
 * @param status the claimed status of this incarnation
 * @param name for humans; at most {@value #NAME_BYTES_MAX} bytes of UTF-8
 * @param zone the zone that the agent names for itself
 */
public record Member(long id, Address address, long incarnation, Status status, String name, Zone zone) {
    /** The longest name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 64;

    /** Half of all incarnations. */
    private static final long HALF = 1L << 62;

    public Member {
        if (incarnation < 0) {
            throw new IllegalArgumentException("incarnation " + incarnation + " is negative");
        }
        if (name.length() > NAME_BYTES_MAX / 3 && utf8Bytes(name) > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("a name of more than " + NAME_BYTES_MAX + " bytes: " + name);
        }
    }

    /** A member without a zone. */
    public Member(long id, Address address, long incarnation, Status status, String name) {
        this(id, address, incarnation, status, name, Zone.NONE);
    }

    /**
     * Returns whether this claim wins over {@code other} about the same agent. The later incarnation wins, then the
     * graver status.
     */
    public boolean overrides(Member other) {
        return incarnation != other.incarnation
                ? isLater(incarnation, other.incarnation)
                : status.compareTo(other.status) > 0;
    }

    /**
     * Returns whether one incarnation is later than another. They follow each other in a circle, and of two the later is
     * the one that the other reaches sooner. So a member can outdo any claim, also a false one at the highest
     * incarnation.
     */
    public static boolean isLater(long one, long other) {
        long steps = (one - other) & Long.MAX_VALUE;
        return steps != 0 && steps <= HALF;
    }

    /** Returns the incarnation that follows another. */
    public static long following(long incarnation) {
        return (incarnation + 1) & Long.MAX_VALUE;
    }

    public Member with(Status newStatus) {
        return new Member(id, address, incarnation, newStatus, name, zone);
    }

    public Member with(long newIncarnation, Status newStatus) {
        return new Member(id, address, newIncarnation, newStatus, name, zone);
    }

    /** Returns the same agent at another address. */
    public Member at(Address newAddress) {
        return new Member(id, newAddress, incarnation, status, name, zone);
    }

    /**
     * Returns 64 bits that stand for this claim in a roster's digest, or 0 for a member that is gone. Suspicion does
     * not change them: it is short, it is told anyway, and it must not make whole rosters differ.
     */
    long fingerprint() {
        return status.live() ? mix(id ^ SplitMix64.next(incarnation)) : 0;
    }

    /** Returns 64 bits that stand for this claim and no other. */
    public long mark() {
        return mix(mix(id ^ mix(4 * incarnation + status.code()))
                + 31L * address.hashCode()
                + name.hashCode()
                + 31L * zone.label().hashCode());
    }

    private static int utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
