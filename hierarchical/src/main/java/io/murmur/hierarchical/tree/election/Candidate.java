package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;

/**
 * Starts a term, votes for itself and requests votes (Ongaro 2014, section 3.4). Reverts to follower if its own vote
 * cannot be persisted.
 */
final class Candidate implements Role, VoteCollector.Requester {
    private final ElectionContext context;
    private final long term;
    private final long startedNanos;
    private final VoteCollector votes;

    private Candidate(ElectionContext context, long term, Ids alive, Ids recentRelays) {
        this.context = context;
        this.term = term;
        this.startedNanos = context.nowNanos;
        this.votes = new VoteCollector(context, alive, recentRelays, this);
    }

    /** Campaigns without a pre-vote, as the target of a leadership transfer does. */
    Candidate(ElectionContext context, long term) {
        this(context, term, Ids.NONE, Ids.NONE);
    }

    /** Campaigns after a successful pre-vote. */
    Candidate(ElectionContext context, long term, VoteCollector preVote) {
        this(context, term, preVote.granted(), preVote.relays());
    }

    /** Campaigns for the first term of a group whose founders vote as they receive the order that founds it. */
    static Candidate ordered(ElectionContext context) {
        Candidate candidate = new Candidate(context, 1);
        candidate.votes.awaitFounders();
        return candidate;
    }

    @Override
    public ElectionContext context() {
        return context;
    }

    @Override
    public ElectionState state() {
        return ElectionState.CANDIDATE;
    }

    @Override
    public void enter() {
        assert term > context.term() : "campaigns for a term that has begun";
        if (context.vote(term, context.id)) {
            context.host.observe(new ElectionEvent.BecameCandidate(term));
            votes.start();
        } else {
            context.failures++;
            context.enter(new Follower(context));
        }
    }

    /** A vote that is denied because of a lease may still be granted once the lease expires or is released. */
    @Override
    public ElectionMessage.Relayable request(Slice slice) {
        return new ElectionMessage.Vote(
                context.group, term, context.id, slice, context.configuration().stamp());
    }

    @Override
    public void onQuorum() {
        assert context.role() == this && context.term() == term : "wins a campaign that has ended";
        context.host.observe(new ElectionEvent.BecameLeader(term, context.nowNanos - startedNanos));
        context.enter(new Leader(context, votes, context.nowNanos - startedNanos));
    }

    @Override
    public ElectionRejection veto(ElectionMessage.PreVote against) {
        return ElectionRejection.OUTRANKED;
    }

    @Override
    public void onVoteResponse(long from, ElectionMessage.VoteResponse response) {
        if (response.term() == term && context.configuration().contains(from)) {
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
