package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Pending requests to count the swarm. */
final class CountRequests implements Observer {
    /** Needed because an agent that leaves or stops never responds. */
    private static final long TIMEOUT_SECONDS = 30;

    private final Map<Integer, CompletableFuture<Counted>> pending = new ConcurrentHashMap<>();

    /** Starts a count, and returns whether a request was sent. Runs on the event loop. */
    boolean start(Agent agent, long nowNanos, CompletableFuture<Counted> result) {
        if (!(agent.extension() instanceof Hierarchy hierarchy)) {
            result.complete(new Counted.Flat());
            return false;
        }
        int number = hierarchy.count(nowNanos);
        if (number == 0) {
            result.complete(new Counted.Busy());
            return false;
        }
        pending.put(number, result);
        var _ = result.completeOnTimeout(new Counted.Unanswered(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenRun(() -> pending.remove(number));
        return true;
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case TreeEvent.Counted counted -> complete(counted.number(), new Counted.Answered(counted.headcount()));
            case TreeEvent.CountTimedOut uncounted -> complete(uncounted.number(), new Counted.Unanswered());
            default -> {}
        }
    }

    private void complete(int number, Counted counted) {
        CompletableFuture<Counted> waiting = pending.get(number);
        if (waiting != null) {
            waiting.complete(counted);
        }
    }
}
