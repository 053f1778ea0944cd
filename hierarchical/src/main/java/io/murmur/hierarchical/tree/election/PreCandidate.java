package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import org.jspecify.annotations.Nullable;

/**
 * Runs a pre-vote before incrementing the term (Ongaro 2014, section 9.6). A member that returns from a partition
 * learns that it cannot win, and does not disrupt the leader.
 */
final class PreCandidate implements Role, VoteCollector.Requester {
    private final ElectionContext context;
    private final long term;
    private final int attempt;
    private final VoteCollector votes;

    PreCandidate(ElectionContext context) {
        this.context = context;
        this.term = context.term() + 1;
        this.attempt = context.nextAttempt();
        this.votes = new VoteCollector(context, Ids.NONE, Ids.NONE, this);
    }

    @Override
    public ElectionContext context() {
        return context;
    }

    @Override
    public ElectionState state() {
        return ElectionState.PRE_CANDIDATE;
    }

    @Override
    public void enter() {
        context.host.observe(new ElectionEvent.BecamePreCandidate(term));
        if (context.followed.leader() != HardState.NO_MEMBER) {
            context.host.unresponsive(context.followed.leader());
        }
        votes.start();
    }

    @Override
    public ElectionMessage.Relayable request(Slice slice) {
        return new ElectionMessage.PreVote(
                context.group,
                term,
                context.id,
                slice,
                attempt,
                context.configuration().stamp(),
                context.priority());
    }

    @Override
    public void onQuorum() {
        assert context.role() == this && context.term() + 1 == term : "wins a pre-vote that has ended";
        context.enter(new Candidate(context, term, votes));
    }

    /** Breaks the tie between concurrent pre-candidates: by deputy rank, then by higher priority, then by lower id. */
    @Override
    public @Nullable ElectionRejection veto(ElectionMessage.PreVote against) {
        int rank = rank(context.id);
        int otherRank = rank(against.origin());
        if (rank != otherRank) {
            return rank < otherRank ? ElectionRejection.OUTRANKED : null;
        }
        boolean precedes = against.priority() == context.priority()
                ? Long.compareUnsigned(context.id, against.origin()) < 0
                : context.priority() > against.priority();
        return precedes ? ElectionRejection.OUTRANKED : null;
    }

    private int rank(long member) {
        int rank = context.followed.deputies.indexOf(member);
        return rank < 0 ? ElectionMessage.DEPUTIES_MAX : rank;
    }

    @Override
    public void onPreVoteResponse(long from, ElectionMessage.PreVoteResponse response) {
        boolean expected = response.term() == term && response.attempt() == attempt;
        if (expected && context.configuration().contains(from)) {
            votes.onResponse(from, response.granted(), response.ownTerm());
        } else {
            context.reject(from, response, ElectionRejection.UNASKED);
        }
    }

    @Override
    public void fire() {
        votes.fire();
    }
}
