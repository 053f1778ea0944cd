package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the claims about members that are still to be told. Each is told a bounded number of times, on any datagram
 * that goes out (SWIM §4.1). A newer claim replaces the older one about the same member.
 *
 * <p>Most agents have nothing to tell most of the time. They hold the shared empty list.
 */
final class Claims {
    private final AgentContext local;
    private List<Claim> claims = List.of();
    private int cursor;
    /** The roster that has the members of all claims, or null if that is not known. */
    private @Nullable Roster checked;

    private static final class Claim {
        final Member member;
        final long source;
        int told;

        Claim(Member member, long source) {
            this.member = member;
            this.source = source;
        }
    }

    Claims(AgentContext local) {
        this.local = local;
    }

    void add(Member member, long source) {
        if (claims.isEmpty()) {
            claims = new ArrayList<>(2);
        }
        claims.removeIf(claim -> claim.member.id() == member.id());
        claims.add(new Claim(member, source));
        checked = null;
    }

    /** Tells a claim once more, unless another one about that member is being told. */
    void remind(Member member, long source) {
        for (Claim claim : claims) {
            if (claim.member.id() == member.id()) {
                return;
            }
        }
        add(member, source);
    }

    void clear() {
        claims = List.of();
        cursor = 0;
        checked = null;
    }

    boolean isEmpty() {
        return claims.isEmpty();
    }

    /** Returns whether there is a claim that was never told. */
    boolean fresh() {
        for (int i = claims.size() - 1; i >= 0; i--) {
            if (claims.get(i).told == 0) {
                return true;
            }
        }
        return false;
    }

    /** Appends claims in turn, as many as fit {@code bytesMax}. */
    void fill(DatagramWriter datagram, int bytesMax) {
        forget();
        int roomLeft = datagram.room() - bytesMax;
        for (int i = 0; i < claims.size(); i++) {
            Claim claim = claims.get(cursor % claims.size());
            int before = datagram.room();
            if (before <= roomLeft || !datagram.update(claim.member, claim.source)) {
                return;
            }
            claim.told++;
            cursor = (cursor + 1) % claims.size();
        }
    }

    /** Drops claims about members that are not in the roster. They are of another group by now. */
    @SuppressWarnings("ReferenceEquality") // a roster never changes
    private void forget() {
        if (!claims.isEmpty() && checked != local.roster()) {
            checked = local.roster();
            claims.removeIf(claim -> local.roster().find(claim.member.id()) == null);
        }
    }

    /** Drops the claims that have been told {@code tellings} times. */
    void drop(int tellings) {
        claims.removeIf(claim -> claim.told >= tellings);
        if (claims.isEmpty()) {
            claims = List.of();
            checked = null;
        }
    }
}
