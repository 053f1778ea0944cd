package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.FlatSwarm;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.SignedQuery;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.sidecar.os.process.TaskThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Asks questions of the whole swarm, whatever its topology. Thread-safe. */
public final class Gathers {
    /** An agent that has stopped or gone silent never completes a gather. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Node node;
    private final GatherRequests requests;

    Gathers(Node node, GatherRequests requests) {
        this.node = node;
        this.requests = requests;
    }

    /** Completes with what this agent knows of its group, which in a flat swarm is everybody. */
    public CompletableFuture<GroupState> group() {
        return node.execute((agent, _) -> requests.group(agent));
    }

    /** Starts or extends a lookup in the service index of a tree. Its answers go to the index listeners. */
    public CompletableFuture<Boolean> lookUp(String service, long keepNanos) {
        return node.execute((agent, now) -> {
            ((Hierarchy) agent.extension()).lookup(now, service, keepNanos);
            return true;
        });
    }

    /** Adds a listener that runs on the event loop. */
    public void addIndexListener(Consumer<IndexEvent> listener) {
        requests.addIndexListener(listener);
    }

    /**
     * Starts a gather. In a flat swarm the agent answers alone, so there the query must neither ask every agent nor
     * make claims. The future may complete on the event loop.
     */
    @SuppressWarnings("unchecked") // the kernel answers with the query's type
    public <A> CompletableFuture<Gathered<A>> start(GatherQuery<A> query, Duration within) {
        if (!node.config().hierarchical()) {
            boolean awaits = node.view().awaitsMembers();
            return group().thenApplyAsync(
                            all -> new Gathered<>(
                                    query.answer(all),
                                    new Coverage(all.roster().live(), 1, 0, 0, awaits),
                                    awaits ? Gathered.Outcome.PARTIAL : Gathered.Outcome.WHOLE,
                                    0),
                            TaskThreads::start)
                    .thenCompose(unsigned -> sign(query, unsigned));
        }
        CompletableFuture<Gathered<?>> result = new CompletableFuture<>();
        var _ = result.orTimeout(within.plus(GRACE).toNanos(), TimeUnit.NANOSECONDS);
        return node.execute((agent, now) -> {
                    requests.start((Hierarchy) agent.extension(), now, query, within.toNanos(), result);
                    return true;
                })
                .thenCompose(_ -> result)
                .thenApply(gathered -> (Gathered<A>) gathered);
    }

    private <A> CompletableFuture<Gathered<A>> sign(GatherQuery<A> query, Gathered<A> flat) {
        if (!(query instanceof SignedQuery<A> signed)) {
            return CompletableFuture.completedFuture(flat);
        }
        return node.execute((agent, now) -> new Gathered<>(
                ((FlatSwarm) agent.extension())
                        .sign(now, signed, flat.answer(), flat.coverage().agents()),
                flat.coverage(),
                flat.outcome(),
                flat.durationNanos()));
    }
}
