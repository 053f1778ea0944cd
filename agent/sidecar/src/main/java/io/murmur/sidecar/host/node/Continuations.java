package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Fires an agent's timers. One that a traced command has set without a delay finishes that command's work, so it runs
 * in the same trace. Confined to the event loop.
 */
final class Continuations {
    private final Traces traces;
    private final Map<Long, BiFunction<Agent, Long, Boolean>> byToken = new HashMap<>();

    Continuations(Traces traces) {
        this.traces = traces;
    }

    void scheduled(long delayNanos, long token) {
        if (delayNanos == 0 && traces.tracer().hasCaller()) {
            byToken.put(token, traces.bind((agent, now) -> {
                agent.fire(now, token);
                return true;
            }));
        }
    }

    void fire(Agent agent, long nowNanos, long token) {
        BiFunction<Agent, Long, Boolean> bound = byToken.isEmpty() ? null : byToken.remove(token);
        if (bound == null) {
            agent.fire(nowNanos, token);
        } else {
            var _ = bound.apply(agent, nowNanos);
        }
    }

    void clear() {
        byToken.clear();
    }
}
