package io.murmur.sim.operation;

import io.murmur.hierarchical.query.aggregate.Reporter;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What the agents' applications report, and have reported. Only an agent whose values changed takes memory. */
final class ReportedValues {
    private final Swarm swarm;
    private final FactPlan plan;
    private final Map<Integer, History> changed = new HashMap<>();
    /** The agents whose latest values are not published yet. */
    private final BitSet waiting = new BitSet();

    private static final class History {
        final Reporter reporter;
        final List<Readings> earlier = new ArrayList<>(1);
        int publishedRound;

        History(Readings first) {
            reporter = new Reporter(first);
        }
    }

    ReportedValues(Swarm swarm, FactPlan plan) {
        this.swarm = swarm;
        this.plan = plan;
    }

    private Readings initial(int agent) {
        return plan.readingsOf(swarm.plan().seed(), agent);
    }

    /** Remembers what an agent reported in an earlier scenario. */
    void adopt(int agent, Readings readings) {
        if (!readings.isEmpty() && !readings.equals(initial(agent))) {
            History history = new History(readings);
            history.earlier.add(initial(agent));
            changed.put(agent, history);
        }
    }

    /** Reports new random values at an agent. */
    void report(int agent, long randomBits) {
        History history = changed.computeIfAbsent(agent, _ -> new History(initial(agent)));
        history.earlier.add(history.reporter.current());
        plan.readingsOf(randomBits, agent).byName().forEach(history.reporter::report);
        waiting.set(agent);
    }

    /** Passes on the readings that are due. */
    void poll(BiConsumer<Integer, Readings> publisher) {
        for (int agent = waiting.nextSetBit(0); agent >= 0; agent = waiting.nextSetBit(agent + 1)) {
            History history = Objects.requireNonNull(changed.get(agent));
            int members = Objects.requireNonNull(swarm.agent(agent)).roster().live();
            Readings due = history.reporter.poll(swarm.nowNanos(), members);
            if (due != null) {
                publisher.accept(agent, due);
                history.publishedRound = (int) swarm.rounds();
            }
            waiting.set(agent, history.reporter.dueNanos() != Long.MAX_VALUE);
        }
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    /** Returns an agent's readings, or null if they are still its initial ones. */
    @Nullable
    Readings changed(int agent) {
        History history = changed.get(agent);
        return history == null ? null : history.reporter.current();
    }

    /** Returns the value that an agent last reported. */
    long latest(int agent, int number) {
        Readings readings = changed(agent);
        return readings == null ? FactPlan.reading(swarm.plan().seed(), agent, number) : value(readings, number);
    }

    /** Returns the earlier values that an answer may still have for an agent. */
    LongStream outdated(int agent, int number, Truth truth, long asked) {
        History history = changed.get(agent);
        if (history == null) {
            return LongStream.empty();
        }
        boolean recent =
                waiting.get(agent) || truth.isRecent(history.publishedRound, asked) || !truth.isCertain(agent, asked);
        return recent ? history.earlier.stream().mapToLong(readings -> value(readings, number)) : LongStream.empty();
    }

    private static long value(Readings readings, int number) {
        return Objects.requireNonNull(readings.get(FactPlan.readingName(number)))
                .value();
    }
}
