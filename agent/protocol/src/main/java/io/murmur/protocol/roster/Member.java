package io.murmur.protocol.roster;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import java.nio.charset.StandardCharsets;

/**
 * A claim about one agent: its address and status at an incarnation.
 *
 * @param id the agent's 64-bit identifier
 * @param address where it receives datagrams
 * @param incarnation at least 0; only the agent itself raises it, to refute a claim or after a restart. Bits 40 to 51
 *     are the member's kind, so agents that know no kinds forward and store it too
 * @param status the claimed status of this incarnation
 * @param name human-readable; at most {@value #NAME_BYTES_MAX} bytes of UTF-8
 * @param zone the agent's configured zone
 */
public record Member(long id, Address address, long incarnation, Status status, String name, Zone zone) {
    /** The maximum length of a name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 64;

    /** Half of the incarnation space. */
    private static final long HALF = 1L << 62;

    private static final long KIND_BITS = 0xFFFL << 40;
    private static final long EPHEMERAL = 1L << 40;

    public Member {
        if (incarnation < 0) {
            throw new IllegalArgumentException("incarnation " + incarnation + " is negative");
        }
        if (name.length() > NAME_BYTES_MAX / 3 && utf8Bytes(name) > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("name is longer than " + NAME_BYTES_MAX + " bytes: " + name);
        }
    }

    /** Creates a member without a zone. */
    public Member(long id, Address address, long incarnation, Status status, String name) {
        this(id, address, incarnation, status, name, Zone.NONE);
    }

    /**
     * Returns whether this claim overrides another about the same agent: by incarnation, then by severity of status.
     */
    public boolean overrides(Member other) {
        return incarnation != other.incarnation
                ? isLater(incarnation, other.incarnation)
                : status.compareTo(other.status) > 0;
    }

    /**
     * Compares incarnations by serial number arithmetic modulo 2^63. There is no highest incarnation, so a member can
     * refute any claim, even a forged one at {@code Long.MAX_VALUE}.
     */
    public static boolean isLater(long one, long other) {
        long steps = (one - other) & Long.MAX_VALUE;
        return steps != 0 && steps <= HALF;
    }

    /** Returns the next incarnation, wrapping around. */
    public static long following(long incarnation) {
        return (incarnation + 1) & Long.MAX_VALUE;
    }

    /** Returns the first incarnation after this one that marks an ephemeral member, or a lasting one. */
    public static long following(long incarnation, boolean ephemeral) {
        long next = following(incarnation);
        while (isEphemeral(next) != ephemeral) {
            next = following(next | (EPHEMERAL - 1));
        }
        return next;
    }

    private static boolean isEphemeral(long incarnation) {
        return (incarnation & KIND_BITS) == EPHEMERAL;
    }

    /** Returns whether this member never returns once it has stopped, so that nobody waits for it. */
    public boolean ephemeral() {
        return isEphemeral(incarnation);
    }

    /** Returns whether this member is dead, and may return. */
    public boolean isAbsent() {
        return status == Status.DEAD && !ephemeral();
    }

    /** Returns whether this member has left, or has died and will not return. */
    public boolean isGone() {
        return !status.live() && !isAbsent();
    }

    /** Returns the incarnation without the mark of an ephemeral member, as users see it. */
    public long plainIncarnation() {
        return plain(incarnation);
    }

    /** Returns an incarnation without the mark of an ephemeral member. */
    public static long plain(long incarnation) {
        return isEphemeral(incarnation) ? incarnation - EPHEMERAL : incarnation;
    }

    /** Returns the claim that this member is alive, which overrides all claims up to an incarnation. */
    public Member aliveAfter(long claimed) {
        return with(following(claimed, ephemeral()), Status.ALIVE);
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
     * Returns this claim's contribution to the roster digest; 0 unless the member is live. Suspicion does not affect
     * it: it is brief, is gossiped anyway, and must not trigger roster synchronisation.
     */
    long fingerprint() {
        return status.live() ? mix(id ^ SplitMix64.next(incarnation)) : 0;
    }

    /** Returns a 64-bit hash of every field of this claim. */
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
