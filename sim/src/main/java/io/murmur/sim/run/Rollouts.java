package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Paces the faults {@code replace} as a rolling update does: each step waits until its new agents are ready. */
final class Rollouts {
    private final Swarm swarm;
    private final List<Rollout> active = new ArrayList<>();

    /** What a rollout does to the swarm. Both methods take the number of its fault. */
    interface Actions {
        /** Starts a new agent, and returns its index, or -1 if no place is left. */
        int add(int number);

        /** Makes an agent leave for good. */
        void retire(int number, int index);
    }

    private static final class Rollout {
        final Fault.Replace fault;
        final int number;
        final List<Integer> starting = new ArrayList<>();
        int started;

        Rollout(Fault.Replace fault, int number) {
            this.fault = fault;
            this.number = number;
        }
    }

    Rollouts(Swarm swarm) {
        this.swarm = swarm;
    }

    void start(Fault.Replace fault, int number) {
        active.add(new Rollout(fault, number));
    }

    /** Takes the steps that are due before the next round. Returns false if there are none. */
    boolean advance(Actions actions) {
        boolean acted = false;
        for (Rollout rollout : active) {
            acted |= retire(rollout, actions);
            acted |= add(rollout, actions);
        }
        active.removeIf(rollout -> rollout.starting.isEmpty() && rollout.started == rollout.fault.count());
        return acted;
    }

    private boolean retire(Rollout rollout, Actions actions) {
        if (rollout.starting.isEmpty() || rollout.starting.stream().anyMatch(this::isStarting)) {
            return false;
        }
        // a new agent that another fault has stopped replaces none
        long ready = rollout.starting.stream().filter(this::isAwake).count();
        IntStream.range(0, rollout.starting.getFirst())
                .filter(this::isAwake)
                .limit(ready)
                .boxed()
                .toList()
                .forEach(index -> actions.retire(rollout.number, index));
        rollout.starting.clear();
        return true;
    }

    private boolean add(Rollout rollout, Actions actions) {
        Fault.Replace fault = rollout.fault;
        long dueRound = fault.from() + (long) rollout.started * (fault.to() - fault.from()) / fault.count();
        if (!rollout.starting.isEmpty() || rollout.started == fault.count() || swarm.rounds() < dueRound) {
            return false;
        }
        for (int i = 0; i < fault.atOnce() && rollout.started < fault.count(); i++) {
            int index = actions.add(rollout.number);
            if (index >= 0) {
                rollout.starting.add(index);
            }
            rollout.started++;
        }
        return true;
    }

    private boolean isStarting(int index) {
        Agent agent = swarm.agent(index);
        return agent != null
                && swarm.running(index)
                && !agent.lifecycle().leaving()
                && (swarm.paused(index) || !swarm.isReady(index));
    }

    private boolean isAwake(int index) {
        return UpdateTracker.live(swarm, index) && !swarm.paused(index);
    }

    boolean isOver() {
        return active.isEmpty();
    }
}
