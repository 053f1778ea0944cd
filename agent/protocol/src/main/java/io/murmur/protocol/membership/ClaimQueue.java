package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message.Update;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The broadcast queue of membership claims. Each claim is piggybacked on a bounded number of outgoing datagrams (SWIM
 * §4.1). A newer claim about a member replaces the older one.
 *
 * <p>Rounds for claims have a budget, because overload causes suspicions and refutations. It suffices for one
 * failure at full speed. Beyond that, rounds are less frequent and their datagrams fuller.
 *
 * <p>The queue is usually empty, and then allocates nothing.
 */
final class ClaimQueue {
    /** Up to this many live members, a claim is sent once more for each of them. */
    static final int SMALL_SWARM_MAX = 12;

    private static final int RETRANSMIT_MULTIPLIER = 4;

    /** A join in a burst is transmitted this many times less often than other claims. */
    private static final int BURST_WEIGHT = 4;

    /** The rounds that continue after a burst, so that roster comparisons find the joins that an agent missed. */
    private static final int PULL_ROUNDS = 6;

    /** The budget sustains the transmissions of one claim in this time, and holds those of several. */
    private static final long CLAIM_NANOS = 1_500_000_000L;

    private static final int BURST_CLAIMS = 3;

    private final AgentContext local;
    private List<Claim> claims = List.of();
    private int pullRounds;

    /** Null until a claim has been sent. */
    private @Nullable TokenBucket budget;
    /** A roster known to contain the member of every queued claim, or null. */
    private @Nullable Roster checked;

    private static final class Claim {
        final Update update;

        /** What each transmission adds to {@link #transmits}. */
        final int weight;

        int transmits;

        /** Whether it announces a new member. Joins are as frequent as the operator makes them, and need no budget. */
        boolean join;

        Claim(Update update, int weight) {
            this.update = update;
            this.weight = weight;
        }

        long memberId() {
            return update.member().id();
        }
    }

    ClaimQueue(AgentContext local) {
        this.local = local;
    }

    void add(Update update) {
        add(new Claim(update, 1));
    }

    /** Queues a claim with this agent as its author. */
    void addOwn(Member member) {
        add(Update.by(local.id(), member));
    }

    /**
     * Queues the claim of a new member, or another of the {@link Arrivals}. In a burst, pushing each claim to the last
     * few agents costs more than letting them pull all that they missed at once.
     */
    void addJoin(Update update) {
        Claim claim = new Claim(update, claims.isEmpty() ? 1 : BURST_WEIGHT);
        claim.join = true;
        add(claim);
    }

    private void add(Claim added) {
        if (claims.isEmpty()) {
            claims = new ArrayList<>(2);
        }
        claims.removeIf(claim -> claim.memberId() == added.memberId());
        claims.add(added);
        checked = null;
    }

    /** Queues a claim again as this agent's, unless one about that member is already queued. */
    void requeue(Member member) {
        for (Claim claim : claims) {
            if (claim.memberId() == member.id()) {
                return;
            }
        }
        addOwn(member);
    }

    void clear() {
        claims = List.of();
        checked = null;
    }

    boolean isEmpty() {
        return claims.isEmpty();
    }

    /** Returns whether rounds must continue at the fast pace. */
    boolean isHot() {
        return !claims.isEmpty() || pullRounds > 0;
    }

    /** Returns whether any claim has not been sent yet. */
    boolean fresh() {
        for (int i = claims.size() - 1; i >= 0; i--) {
            if (claims.get(i).transmits == 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the time until the budget allows another round. */
    long delayNanos() {
        long delayNanos = budget == null ? 0 : budget.delayNanos(local.nowNanos());
        return delayNanos == 0 || isExempt() ? 0 : delayNanos;
    }

    /** Returns whether most claims are joins, or one is about this agent and has not been sent. */
    private boolean isExempt() {
        int joins = 0;
        for (Claim claim : claims) {
            if (claim.memberId() == local.id() && claim.transmits == 0) {
                return true;
            }
            joins += claim.join ? 1 : 0;
        }
        return 2 * joins >= claims.size();
    }

    /** Appends claims up to {@code bytesMax}. If some do not fit, the next datagram starts with the least sent. */
    void fill(DatagramWriter datagram, int bytesMax) {
        dropUnlisted();
        int reserved = datagram.remaining() - bytesMax;
        for (int i = 0; i < claims.size(); i++) {
            Claim claim = claims.get(i);
            int before = datagram.remaining();
            if (before <= reserved || !datagram.write(claim.update)) {
                claims.sort(Comparator.comparingInt(queued -> queued.transmits));
                return;
            }
            claim.transmits += claim.weight;
        }
    }

    /** Drops claims about members that are no longer in the roster, because they are now in another group. */
    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    private void dropUnlisted() {
        if (!claims.isEmpty() && checked != local.roster()) {
            checked = local.roster();
            claims.removeIf(claim -> local.roster().find(claim.memberId()) == null);
        }
    }

    /** Ends a round, and drops the claims that have been sent often enough for the group's size. */
    void endRound(int contacts) {
        int live = local.roster().live();
        int decades = (int) Math.ceil(Math.log10(live + 1));
        int transmitsMax = RETRANSMIT_MULTIPLIER * decades + (live <= SMALL_SWARM_MAX ? live : 0);
        if (!isExempt() && delayNanos() == 0) {
            budget = budget == null ? new TokenBucket() : budget;

            budget.take(
                    local.nowNanos(),
                    local.backoff() * CLAIM_NANOS * contacts / Math.max(1, transmitsMax),
                    BURST_CLAIMS * CLAIM_NANOS);
        }
        pullRounds = Math.max(0, pullRounds - 1);
        for (Iterator<Claim> queued = claims.iterator(); queued.hasNext(); ) {
            Claim claim = queued.next();
            if (claim.transmits >= transmitsMax) {
                queued.remove();
                pullRounds = claim.weight == BURST_WEIGHT ? PULL_ROUNDS : pullRounds;
            }
        }
        if (claims.isEmpty()) {
            claims = List.of();
            checked = null;
        }
    }
}
