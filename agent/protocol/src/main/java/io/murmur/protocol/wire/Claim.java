package io.murmur.protocol.wire;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import org.jspecify.annotations.Nullable;

/**
 * The wire form of a claim about a member.
 *
 * @param member the member, with the claimed status
 * @param authorOrTime the agent that made the claim or, for a dead member, the time of death
 */
record Claim(Member member, long authorOrTime) {
    private static final int BYTES_MIN = 8 + Address.BYTES + 17;

    /** Returns whether the member made the claim about itself. */
    boolean isOwn() {
        return authorOrTime == member.id();
    }

    /** Reads a claim. Returns null if it is malformed, and records the error in the cursor. */
    static @Nullable Claim read(Cursor in) {
        if (!in.need(BYTES_MIN)) {
            return null;
        }
        long id = in.u64();
        Address address = in.address();
        long incarnation = in.u64();
        int status = in.u8();
        long authorOrTime = in.u64();
        if (incarnation < 0 || status > Status.CODE_MAX) {
            in.reject(Malformed.RANGE);
            return null;
        }
        String name = in.text(Member.NAME_BYTES_MAX);
        Zone zone = name == null ? null : zone(in);
        return name == null || zone == null
                ? null
                : new Claim(new Member(id, address, incarnation, Status.ofCode(status), name, zone), authorOrTime);
    }

    private static @Nullable Zone zone(Cursor in) {
        String label = in.text(Zone.LABEL_BYTES_MAX);
        if (label == null) {
            return null;
        }
        if (!Zone.isValid(label)) {
            in.reject(Malformed.TEXT);
            return null;
        }
        return label.isEmpty() ? Zone.NONE : new Zone(label);
    }
}
