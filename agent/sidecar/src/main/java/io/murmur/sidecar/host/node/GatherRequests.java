package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.ValueInterner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The gathers that are in progress, and the facts of a flat swarm. Runs on the event loop. */
final class GatherRequests implements Observer {
    private final Map<Long, CompletableFuture<Gathered<?>>> pending = new ConcurrentHashMap<>();
    private final FactIndex flatFacts = new FactIndex(ValueInterner.NONE);
    private final List<Consumer<IndexEvent>> indexListeners = new CopyOnWriteArrayList<>();
    private long numbered;

    GroupState group(Agent agent) {
        return agent.extension() instanceof Hierarchy hierarchy
                ? new GroupState(hierarchy.persistedGroup(), agent.roster(), hierarchy.facts(), agent.state())
                : new GroupState(0, agent.roster(), flatFacts.current(agent.state()), agent.state());
    }

    void start(
            Hierarchy hierarchy,
            long nowNanos,
            GatherQuery<?> query,
            long withinNanos,
            CompletableFuture<Gathered<?>> result) {
        long number = ++numbered;
        pending.put(number, result);
        var _ = result.whenComplete((_, _) -> pending.remove(number));
        hierarchy.gather(nowNanos, number, query, withinNanos);
    }

    void addIndexListener(Consumer<IndexEvent> listener) {
        indexListeners.add(listener);
    }

    @Override
    public void event(Event event) {
        if (event instanceof IndexEvent indexed) {
            indexListeners.forEach(listener -> listener.accept(indexed));
        }
        if (event instanceof GatherEvent.Completed<?> completed) {
            CompletableFuture<Gathered<?>> waiting = pending.get(completed.number());
            if (waiting != null) {
                waiting.complete(completed.result());
            }
        }
    }
}
