package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import org.jspecify.annotations.Nullable;

/**
 * Responds to pre-vote and vote requests (Ongaro 2014, sections 3.4 and 9.6), subject to the lease that this member has
 * granted (Gray and Cheriton 1989).
 */
record Voter(ElectionContext context) {
    /**
     * A request that was denied only because of a lease. It is reconsidered if the lease expires by {@code untilNanos}.
     */
    record Deferred(ElectionMessage.VoteRequest request, long untilNanos) {}

    /**
     * Responds to a pre-vote request. Returns whether it was granted.
     *
     * @param veto why this member's role denies it, or null
     */
    boolean respond(ElectionMessage.PreVote request, @Nullable ElectionRejection veto) {
        if (context.host.isDiskFailing() || !context.persistTerm()) {
            return abstain(request);
        }
        ElectionRejection invalid = validate(request);
        deferIfLeased(request, invalid);
        ElectionRejection rejection = invalid == null ? veto : invalid;
        boolean granted = rejection == null;
        if (rejection != null) {
            context.reject(request.origin(), request, rejection);
        }
        if (!notifyIfRemoved(request)) {
            context.send(
                    request.origin(),
                    new ElectionMessage.PreVoteResponse(
                            context.group, request.term(), request.attempt(), context.term(), granted));
        }
        return granted;
    }

    /** Returns whether a newer configuration excludes the sender, and notifies the sender if so. */
    boolean notifyIfRemoved(ElectionMessage.PreVote request) {
        Configuration configuration = context.configuration();
        boolean removed = request.stamp().isBefore(configuration.stamp()) && !configuration.contains(request.origin());
        if (removed && configuration.stamp().term() > 0) {
            context.send(
                    request.origin(),
                    new ElectionMessage.Removal(
                            context.group,
                            configuration.stamp().term(),
                            configuration.stamp().number()));
        }
        return removed;
    }

    /** Sends no response, because this member could not honour it after a crash. A retry may succeed. */
    private boolean abstain(ElectionMessage.VoteRequest request) {
        context.reject(request.origin(), request, ElectionRejection.ABSTAINS);
        return false;
    }

    /**
     * Responds to a vote request. Returns whether it was granted.
     *
     * @param veto why this member's role denies it, or null
     */
    boolean respond(ElectionMessage.Vote request, @Nullable ElectionRejection veto) {
        ElectionRejection invalid = validate(request);
        deferIfLeased(request, invalid);
        ElectionRejection rejection = invalid == null ? veto : invalid;
        boolean granted = rejection == null;
        boolean alreadyVoted = request.term() == context.term() && context.vote() == request.origin();
        if (granted ? !alreadyVoted && !context.vote(request.term(), request.origin()) : !context.persistTerm()) {
            return abstain(request);
        }
        if (rejection != null) {
            context.reject(request.origin(), request, rejection);
        }
        assert context.isTermPersisted() : "responds before its term is durable";
        assert !granted || (context.term() == request.term() && context.vote() == request.origin())
                : "grants a vote that it has not cast";
        context.send(
                request.origin(),
                new ElectionMessage.VoteResponse(context.group, request.term(), context.term(), granted));
        return granted;
    }

    private void deferIfLeased(ElectionMessage.VoteRequest request, @Nullable ElectionRejection rejection) {
        if (rejection == ElectionRejection.LEASE) {
            context.deferredVote = new Deferred(request, context.nowNanos + context.measuredCandidacyNanos());
        }
    }

    /** Returns when {@link #due} will return a request, or {@link Long#MAX_VALUE} for never. */
    long dueNanos() {
        long endNanos = context.followed.lease.untilNanos();
        return context.deferredVote == null || endNanos > context.deferredVote.untilNanos ? Long.MAX_VALUE : endNanos;
    }

    /** Removes and returns the deferred request if it is due. */
    ElectionMessage.@Nullable VoteRequest due() {
        Deferred due = context.deferredVote;
        if (due == null || context.nowNanos < dueNanos()) {
            return null;
        }
        context.deferredVote = null;
        return due.request;
    }

    private @Nullable ElectionRejection validate(ElectionMessage.PreVote request) {
        if (request.term() <= context.term()) {
            return ElectionRejection.STALE_TERM;
        }
        return request.stamp().isBefore(context.configuration().stamp())
                ? ElectionRejection.STALE_CONFIGURATION
                : checkEligible(request.origin());
    }

    /**
     * Returns why a vote is denied, or null. A candidate with an older stamp may not know the current voters, and could
     * win with a quorum that misses theirs.
     */
    private @Nullable ElectionRejection validate(ElectionMessage.Vote request) {
        boolean currentTerm = request.term() == context.term();
        long leader = context.followed.leader();
        if (request.term() < context.term()) {
            return ElectionRejection.STALE_TERM;
        }
        if (request.stamp().isBefore(context.configuration().stamp())) {
            return ElectionRejection.STALE_CONFIGURATION;
        }
        if (currentTerm && leader != HardState.NO_MEMBER && leader != request.origin()) {
            return ElectionRejection.SECOND_LEADER;
        }
        boolean voted = currentTerm && context.vote() != HardState.NO_MEMBER && context.vote() != request.origin();
        return voted ? ElectionRejection.VOTED : checkEligible(request.origin());
    }

    private @Nullable ElectionRejection checkEligible(long candidate) {
        if (context.abstains) {
            return ElectionRejection.ABSTAINS;
        }
        return context.followed.lease.excludes(candidate, context.nowNanos) ? ElectionRejection.LEASE : null;
    }
}
