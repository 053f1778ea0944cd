package io.murmur.sidecar.feature.kv;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.tree.group.Headcount;
import io.murmur.protocol.gossip.Convergence;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.host.node.Counted;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reports how far an entry has spread. Gossip samples only the agent's group, so in a small tree every agent is asked
 * instead. Calls may block, so run them on a virtual thread.
 */
record Convergences(Node node) {
    /** Asking costs two datagrams per agent, which is too much for a larger swarm when clients poll. */
    private static final int ASKED_MAX = 1_024;

    private static final Duration WITHIN = Duration.ofSeconds(1);
    private static final long POLL_NANOS = 10_000_000;

    /** @param groupOnly whether to sample only this agent's group */
    ConvergenceDocument of(Hash key, Scope scope, boolean groupOnly) throws ApiException {
        if (scope == Scope.AGENT) {
            throw ApiException.badRequest("keys of scope agent are not replicated");
        }
        View view = node.view();
        TreeView tree = view.tree();
        boolean otherGroups = tree != null && (tree.tree().top() > 0 || tree.cutOff());
        boolean asksAll =
                tree != null && otherGroups && scope == Scope.SWARM && !groupOnly && !tree.cutOff() && isSmall();
        Convergence.Estimate estimate = estimate(key, asksAll ? Duration.ZERO : WITHIN);
        Entry entry = node.view().state().get(key);
        if (estimate == null || entry == null) {
            throw new ApiException(Problem.notFound("there is no convergence estimate for this key"));
        }
        long ageMillis = Duration.ofNanos(estimate.ageNanos()).toMillis();
        Boolean onDemand = Entries.onDemand(node, entry);
        if (asksAll) {
            Covered<Integer> holders =
                    new GatherRequest(false, WITHIN).run(node, new HolderQuery(key, entry.version()));
            CoverageDocument coverage = holders.coverage();
            // An agent that did not respond may lack the entry.
            double share = holders.answer() / Math.max(1.0, coverage.agents() + coverage.missingAgents());
            return new ConvergenceDocument(Math.min(1, share), coverage.agents(), ageMillis, coverage, onDemand);
        }
        return new ConvergenceDocument(
                estimate.share(),
                estimate.samples(),
                ageMillis,
                CoverageDocument.ofRoster(view.roster().live(), otherGroups),
                onDemand);
    }

    /** Waits for the peers that were asked about a large value. */
    private Convergence.@Nullable Estimate estimate(Hash key, Duration within) throws ApiException {
        long deadlineNanos = System.nanoTime() + within.toNanos();
        while (true) {
            CompletableFuture<Convergence.@Nullable Estimate> asked = node.convergence(key);
            Convergence.Estimate estimate = AgentCalls.await(asked);
            if (estimate == null || estimate.pending() == 0 || System.nanoTime() - deadlineNanos >= 0) {
                return estimate;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean isSmall() throws ApiException {
        Counted counted = AgentCalls.await(node.count()
                .copy()
                .completeOnTimeout(new Counted.Unanswered(), WITHIN.toNanos(), TimeUnit.NANOSECONDS));
        return counted instanceof Counted.Answered(Headcount headcount)
                && headcount.summary().live() <= ASKED_MAX;
    }
}
