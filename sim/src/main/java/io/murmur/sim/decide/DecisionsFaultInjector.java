package io.murmur.sim.decide;

import io.murmur.sim.decide.DecisionsFault.Clock;
import io.murmur.sim.decide.DecisionsFault.Crash;
import io.murmur.sim.decide.DecisionsFault.Fork;
import io.murmur.sim.decide.DecisionsFault.Load;
import io.murmur.sim.decide.DecisionsFault.Loss;
import io.murmur.sim.decide.DecisionsFault.Partition;
import io.murmur.sim.decide.DecisionsFault.Replace;
import io.murmur.sim.decide.DecisionsFault.Restore;
import io.murmur.sim.engine.Backup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Schedules the faults of a plan. */
final class DecisionsFaultInjector {
    private final DecisionsSwarm swarm;
    private final SimulatedAuthority authority;
    private final Timeline time;
    /** The agents that will be restored or crash permanently, once for each such fault. */
    private final List<Integer> toLoseDisk = new ArrayList<>();

    private int forksApart;

    DecisionsFaultInjector(DecisionsSwarm swarm, SimulatedAuthority authority) {
        this.swarm = swarm;
        this.authority = authority;
        this.time = swarm.time();
    }

    /** Schedules a fault. Its times are relative to now. */
    void schedule(DecisionsFault fault) {
        switch (fault) {
            case Crash(TimeSpan span, List<Integer> agents) -> {
                if (span.isEndless()) {
                    toLoseDisk.addAll(agents);
                }
                during(span, () -> each(agents, DecidingAgent::crash), () -> each(agents, DecidingAgent::endCrash));
            }
            case Restore(TimeSpan span, List<Integer> agents, long copyNanos) -> {
                Consumer<DecidingAgent> restore =
                        backUp(agents, copyNanos).andThen(agent -> toLoseDisk.remove(Integer.valueOf(agent.index())));
                toLoseDisk.addAll(agents);
                during(span, () -> each(agents, restore), () -> each(agents, DecidingAgent::endCrash));
            }
            case Partition _, Loss _, Load _ -> during(fault.span(), () -> swarm.begin(fault), () -> swarm.end(fault));
            case Clock(TimeSpan span, List<Integer> agents, long aheadNanos) ->
                during(
                        span,
                        () -> each(agents, agent -> agent.shiftClock(aheadNanos)),
                        () -> each(agents, agent -> agent.shiftClock(-aheadNanos)));
            case Replace replace ->
                time.after(replace.atNanos(), () -> authority.replace(replace.agents(), replace.factors()));
            case Fork fork -> schedule(fork);
        }
    }

    /** Returns whether former voters have yet to rejoin the others. */
    boolean hasForkApart() {
        return forksApart > 0;
    }

    /**
     * The fork waits until the new epoch has started: before that, its agents would be a Byzantine quorum of current
     * voters. It rejoins once all running agents know the new voters.
     */
    private void schedule(Fork fork) {
        Consumer<DecidingAgent> restore = backUp(fork.agents(), fork.copyNanos());
        long rejoinNanos = time.nowNanos() + fork.span().toNanos();
        Partition apart = new Partition(fork.span(), fork.agents());
        forksApart++;
        Runnable rejoin = () -> when(() -> swarm.checked().allMatch(authority::isCurrent), () -> {
            swarm.end(apart);
            forksApart--;
        });
        Runnable split = () -> {
            swarm.begin(apart);
            each(fork.agents(), restore.andThen(DecidingAgent::fork).andThen(DecidingAgent::endCrash));
            time.after(Math.max(0, rejoinNanos - time.nowNanos()), rejoin);
        };
        time.after(fork.span().fromNanos(), () -> when(() -> isReplaced(fork.agents()), split));
    }

    /** An agent that loses its disk later does not count: with the fork, that could erase the new voters from every disk. */
    private boolean isReplaced(List<Integer> former) {
        return swarm.checked()
                .filter(agent -> !former.contains(agent.index()) && !toLoseDisk.contains(agent.index()))
                .anyMatch(authority::isCurrent);
    }

    private void when(BooleanSupplier condition, Runnable action) {
        time.retry(Timeline.SECOND, () -> {
            boolean holds = condition.getAsBoolean();
            if (holds) {
                action.run();
            }
            return holds;
        });
    }

    /** Schedules a backup. Returns an action that kills an agent and restores its disk from that backup. */
    private Consumer<DecidingAgent> backUp(List<Integer> agents, long copyNanos) {
        Map<Integer, DecidingAgent.Disk> copies = new HashMap<>();
        time.after(copyNanos, () -> {
            Backup kernel = swarm.engine().backUp();
            each(agents, agent -> copies.put(agent.index(), agent.backUp(kernel)));
        });
        return agent -> {
            agent.crash();
            agent.restore(Objects.requireNonNull(copies.get(agent.index()), "the copy is taken first"));
        };
    }

    private void during(TimeSpan span, Runnable begin, Runnable end) {
        time.after(span.fromNanos(), begin);
        if (!span.isEndless()) {
            time.after(span.toNanos(), end);
        }
    }

    private void each(List<Integer> agents, Consumer<DecidingAgent> action) {
        agents.forEach(index -> action.accept(swarm.agents().get(index)));
    }
}
