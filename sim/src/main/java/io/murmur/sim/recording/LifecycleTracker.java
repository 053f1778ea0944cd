package io.murmur.sim.recording;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;

/** Detects crashes and starts by polling all agents after each round. */
final class LifecycleTracker {
    private final BitSet up = new BitSet();
    private final int[] crashes;
    private final Map<Integer, Long> started = new HashMap<>();
    private boolean polled;

    LifecycleTracker(int places) {
        crashes = new int[places];
    }

    /** Polls all agents and reports those that crashed since the previous poll. */
    void poll(Swarm swarm, IntConsumer crashed) {
        long roundStart = swarm.nowNanos() - swarm.plan().settings().gossip().intervalNanos();
        for (int agent = 0; agent < crashes.length; agent++) {
            boolean runs = swarm.running(agent);
            if (runs == up.get(agent)) {
                continue;
            }
            if (runs && polled) {
                started.put(agent, roundStart);
            } else if (!runs && !left(swarm, agent)) {
                crashes[agent]++;
                crashed.accept(agent);
            }
            up.set(agent, runs);
        }
        polled = true;
    }

    private static boolean left(Swarm swarm, int index) {
        Agent agent = swarm.agent(index);
        return agent != null && agent.lifecycle() == Lifecycle.LEFT;
    }

    int crashes(int agent) {
        return crashes[agent];
    }

    /** Returns the number of running agents. */
    int running() {
        return up.cardinality();
    }

    /** Returns when an agent last started, or 0 if that was before the first round. */
    long started(int agent) {
        return started.getOrDefault(agent, 0L);
    }

    /** Returns the value of the CSV column {@code state}. */
    static String state(Swarm swarm, int agent) {
        if (swarm.agent(agent) == null) {
            return "absent";
        }
        return swarm.running(agent) ? "running" : left(swarm, agent) ? "left" : "crashed";
    }
}
