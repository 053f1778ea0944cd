package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import org.jspecify.annotations.Nullable;

/**
 * A member's view of the current term's leader, and the lease granted to it. Handles heartbeats and leadership
 * transfers.
 */
final class FollowedLeader {
    final GrantedLease lease = new GrantedLease();

    /** The members that campaign first if the leader fails, in order. */
    Ids deputies = Ids.NONE;

    private final ElectionContext context;
    private long leader = HardState.NO_MEMBER;
    /** The last leader that this member followed or was since it started, in any term. */
    private long last = HardState.NO_MEMBER;

    /** Whether the term's leader has transferred leadership, which voids its heartbeats. */
    private boolean transferred;

    private int round;
    /** Null until this member relays a heartbeat. */
    private @Nullable HeartbeatRelay relay;

    FollowedLeader(ElectionContext context) {
        this.context = context;
    }

    long leader() {
        return leader;
    }

    long last() {
        return last;
    }

    /** Resets for a new term. A lease that was already granted remains binding. */
    void reset() {
        leader = HardState.NO_MEMBER;
        transferred = false;
        round = 0;
    }

    /** Follows the leader of an {@link ElectedTerm}. */
    void assume(long elected, Ids successors) {
        leader = elected;
        last = elected;
        deputies = successors;
        if (elected != context.id) {
            lease.grant(elected, context.nowNanos + context.settings.leaseNanos());
        }
    }

    /** Records that this member won the current term. */
    void lead() {
        assert !transferred && (leader == HardState.NO_MEMBER || leader == context.id) : "a second leader in a term";
        leader = context.id;
        last = leader;
        context.failures = 0;
    }

    /**
     * Records that the current term has lost its leader.
     *
     * @param byTransfer whether the leader transferred leadership
     */
    void loseLeader(boolean byTransfer) {
        leader = HardState.NO_MEMBER;
        transferred |= byTransfer;
    }

    /** Returns why a heartbeat is rejected, or null. */
    @Nullable
    ElectionRejection validate(long from, ElectionMessage.Heartbeat heartbeat) {
        boolean currentTerm = heartbeat.term() == context.term();
        if (heartbeat.term() < context.term() || (currentTerm && transferred)) {
            return ElectionRejection.STALE_TERM;
        }
        if (currentTerm && leader != HardState.NO_MEMBER && leader != heartbeat.origin()) {
            return ElectionRejection.SECOND_LEADER;
        }
        if (currentTerm && heartbeat.round() < round && trustsRounds()) {
            return ElectionRejection.STALE_ROUND;
        }
        if (heartbeat.leaseNanos() > context.settings.leaseNanosMax()) {
            return ElectionRejection.LEASE_TOO_LONG;
        }
        Ids members = heartbeat.electorate().members();
        boolean inside = members.contains(heartbeat.origin()) && members.contains(from);
        return members.size() > 0 && !inside ? ElectionRejection.LEADER_OUTSIDE : null;
    }

    /**
     * Follows the leader and grants it a lease, unless the heartbeat is rejected. A stale leader is sent the current
     * term.
     */
    void onHeartbeat(long from, ElectionMessage.Heartbeat heartbeat) {
        ElectionRejection rejection = validate(from, heartbeat);
        if (rejection != null) {
            context.reject(from, heartbeat, rejection);
            if (heartbeat.term() < context.term() && context.persistTerm()) {
                acknowledge(heartbeat.origin(), heartbeat);
            }
        } else if (isDuplicate(heartbeat)) {
            respond(from, heartbeat);
        } else {
            learn(from, heartbeat);
            lease.extend(leader, context.nowNanos + heartbeat.leaseNanos());
            respond(from, heartbeat);
            context.follow();
        }
    }

    /**
     * Returns whether this round's lease is already granted. The acknowledgement may have been lost, so it is repeated.
     */
    private boolean isDuplicate(ElectionMessage.Heartbeat heartbeat) {
        return heartbeat.term() == context.term() && heartbeat.round() == round && trustsRounds();
    }

    /** A relay can forge a round. Ignoring rounds only extends leases, which is safe. */
    private boolean trustsRounds() {
        return context.guard() == null;
    }

    /** Adopts the leader's term, deputies and configuration. */
    private void learn(long from, ElectionMessage.Heartbeat heartbeat) {
        if (heartbeat.term() > context.term()) {
            context.advanceTerm(heartbeat.term());
        }
        round = heartbeat.round();
        if (relay != null && relay.isComplete()) {
            relay = null;
        }
        context.failures = 0;
        context.clearRemoval();
        context.deferredVote = null;
        if (leader != heartbeat.origin()) {
            leader = heartbeat.origin();
            last = leader;
            deputies = deputies.without(leader);
            context.host.observe(new ElectionEvent.Followed(context.term(), leader));
        }
        if (heartbeat.deputies().size() > 0 && !heartbeat.deputies().equals(deputies)) {
            deputies = context.host.intern(heartbeat.deputies());
        }
        if (heartbeat.electorate().members().size() > 0
                && context.configuration().stamp().isBefore(heartbeat.stamp())) {
            configure(new Configuration(heartbeat.stamp(), heartbeat.electorate()), from != leader);
        }
    }

    /**
     * Waiting for the disk makes a late member later, and all that share its event loop. Newcomers can wait for the next
     * heartbeat, which repeats the configuration. A relay needs it at once, and a member that leaves waits for it.
     */
    private void configure(Configuration next, boolean relayed) {
        boolean grows =
                next.members().size() >= context.configuration().members().size();
        boolean waits = !relayed || !grows || context.host.latenessNanos() == 0;
        if (waits || context.host.persistAsync(next)) {
            context.configure(next);
        }
    }

    /**
     * Acknowledges a heartbeat. A relay that has the slice's configuration forwards the heartbeat and acknowledges for
     * the slice. It acknowledges nothing until the term is persisted: after a crash, this member could otherwise grant
     * a lease to an earlier term's leader. While its disk fails, it asks to become a {@linkplain Learners learner}.
     */
    private void respond(long to, ElectionMessage.Heartbeat heartbeat) {
        Ids voters = heartbeat.electorate().members();
        if (voters.size() > 0 && !voters.contains(context.id) && context.host.isNonVoter(context.id)) {
            return; // it counts towards no quorum
        }
        if (context.host.isDiskFailing()) {
            context.send(leader, new ElectionMessage.Removal(context.group, heartbeat.term(), heartbeat.number()));
        }
        if (!context.persistTerm()) {
            context.reject(to, heartbeat, ElectionRejection.ABSTAINS);
        } else if (heartbeat.slice().isEmpty()
                || !context.configuration().stamp().equals(heartbeat.stamp())) {
            acknowledge(to, heartbeat);
        } else if (relay == null || !relay.isOf(heartbeat)) {
            relay = new HeartbeatRelay(context, heartbeat);
            relay.forward(heartbeat);
        }
    }

    private void acknowledge(long to, ElectionMessage.Heartbeat heartbeat) {
        assert context.isTermPersisted() : "acknowledges before its term is durable";
        context.send(
                to,
                new ElectionMessage.HeartbeatAck(
                        context.group,
                        context.term(),
                        heartbeat.round(),
                        context.configuration().stamp(),
                        context.priority()));
    }

    /** Handles the acknowledgement of a heartbeat that this member relayed. */
    void onAck(long from, ElectionMessage.HeartbeatAck ack) {
        if (relay == null || !relay.onAck(from, ack)) {
            context.reject(from, ack, ElectionRejection.UNASKED);
        }
    }

    void fire(long token) {
        if (relay != null) {
            relay.fire(token);
        }
    }

    /** Handles a leadership transfer. The successor campaigns immediately, and the other members hold back. */
    void onTransfer(ElectionMessage.Transfer transfer) {
        if (transfer.term() < context.term()) {
            context.reject(transfer.origin(), transfer, ElectionRejection.STALE_TERM);
        } else if (transfer.term() > context.term() || leader != transfer.origin()) {
            context.reject(transfer.origin(), transfer, ElectionRejection.NOT_THE_LEADER);
        } else {
            context.forward(transfer);
            loseLeader(true);
            lease.grant(HardState.NO_MEMBER, context.nowNanos);
            context.defer();
            boolean campaigns = transfer.successor() == context.id && context.mayCampaign();
            context.enter(campaigns ? new Candidate(context, context.term() + 1) : new Follower(context));
        }
    }
}
