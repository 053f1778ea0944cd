package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of one Raft role. By default, a member that grants a vote or accepts a heartbeat becomes a follower,
 * and unsolicited responses are rejected.
 */
sealed interface Role permits Follower, PreCandidate, Candidate, Leader {
    ElectionContext context();

    ElectionState state();

    /** Called on transition into this role. */
    void enter();

    /** Handles the role's timer. */
    void fire();

    /** Returns why this role denies a pre-vote, or null. */
    @Nullable
    ElectionRejection veto(ElectionMessage.PreVote against);

    default void onPreVote(ElectionMessage.PreVote request) {
        if (context().voter().respond(request, veto(request))) {
            yieldToCandidate();
        }
    }

    default void onVote(ElectionMessage.Vote request) {
        if (context().voter().respond(request, null)) {
            yieldToCandidate();
        }
    }

    private void yieldToCandidate() {
        context().defer();
        context().enter(new Follower(context()));
    }

    default void onPreVoteResponse(long from, ElectionMessage.PreVoteResponse response) {
        context().reject(from, response, ElectionRejection.UNASKED);
    }

    default void onVoteResponse(long from, ElectionMessage.VoteResponse response) {
        context().reject(from, response, ElectionRejection.UNASKED);
    }

    default void onHeartbeat(long from, ElectionMessage.Heartbeat heartbeat) {
        context().followed.onHeartbeat(from, heartbeat);
    }

    default void onHeartbeatAck(long from, ElectionMessage.HeartbeatAck ack) {
        context().followed.onAck(from, ack);
    }

    default void onHeartbeatAcks(long from, ElectionMessage.HeartbeatAcks acks) {
        context().reject(from, acks, ElectionRejection.UNASKED);
    }

    default void onHeartbeatRequest(long from, ElectionMessage.HeartbeatRequest request) {
        context().reject(from, request, ElectionRejection.STALE_TERM);
    }

    default void onTransfer(ElectionMessage.Transfer transfer) {
        context().followed.onTransfer(transfer);
    }

    default void onRemoval(long from, ElectionMessage.Removal removal) {
        context().onRemoval(from, removal);
    }

    /** Called when the observed membership is updated. */
    default void onMembersChanged() {}

    default void leave() {
        context().enter(new Follower(context()));
    }
}
