package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.voting.Decisions;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.chain.VoteOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The thread-safe facade of an agent's votes and censuses. Commands fail in a swarm without an authority.
 *
 * @param board the published questions and results, which stay empty in such a swarm
 */
public record Voting(Node node, DecisionBoard board, Authorities authorities) {
    /** Runs a command on the decision protocol. */
    <T> CompletableFuture<T> decide(BiFunction<Decisions, Long, T> command) {
        return node.execute((agent, now) -> command.apply(running(agent, DecisionBoard.of(agent)), now));
    }

    /** Passes the trusted authorities to the decision protocol. An agent that is silent reads them when it resumes. */
    public void trustAgain() {
        var _ = decide((decisions, now) -> {
            decisions.trust(now, authorities.all());
            return true;
        });
    }

    /** Casts this agent's ballot. The event loop waits only briefly for the disk, so a slow save is retried once. */
    public CompletableFuture<VoteOutcome> vote(Hash question, int choice) {
        return node.executeWithRetry(
                (agent, now) -> running(agent, DecisionBoard.of(agent)).vote(now, question, choice),
                VoteOutcome.NOT_SAVED::equals);
    }

    /** Runs a command on the agent's censuses, and again after a sync if its result says that the disk was slow. */
    public <T> CompletableFuture<T> census(BiFunction<Censuses, Long, T> command, Predicate<T> isLate) {
        return node.executeWithRetry(
                (agent, now) -> {
                    T result = command.apply(running(agent, DecisionBoard.censusesOf(agent)), now);
                    agent.runPending();
                    return result;
                },
                isLate);
    }

    /** A silent agent shares its key pair with a duplicate, which may vote differently. */
    private static <P> P running(Agent agent, @Nullable P protocol) {
        if (protocol == null || agent.lifecycle() == Lifecycle.SILENT) {
            throw new IllegalStateException("the agent is not running");
        }
        return protocol;
    }
}
