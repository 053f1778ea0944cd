package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sim.audit.ClientLog;
import io.murmur.sim.audit.ClientLog.Write;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Checks what readers see of the workload's values: none long after its TTL has ended, and each that an agent stores
 * until then. No expiry may replace a permanent value, and no ended ephemeral value may stay in a state.
 */
final class ExpiryChecker implements Expectation {
    private static final String HIDDEN = "ended keys are hidden";
    private static final String SHOWN = "keys are shown until they end";
    private static final String KEPT = "an end deletes no later write";
    private static final String ERASED = "ended values are erased";

    /** The timer of an expiry may fire just after the check. */
    private static final int ROUNDS_MAX = 1;

    /** An agent that is slow, has just resumed or has a skewed clock may be late by the maximum clock drift. */
    private static final int SKEWED_ROUNDS_MAX = 60;

    private static final long LONG_AGO_MILLIS = 60_000;

    /** How often the values whose TTL has not ended are read. */
    private static final int EVERY_ROUNDS = 10;

    private final Swarm swarm;
    private final ClientLog clients;
    private final int roundsMax;
    private final boolean clocksAreRight;

    /** The true time at which the run ends at the latest. */
    private final long lastMillis;

    /** The values that a live agent stores, or whose TTL is yet to end in this run. */
    private final List<Value> open = new ArrayList<>();

    private final Map<String, Violation> violations = new TreeMap<>();
    private int known;

    /** A value, and for how many consecutive rounds each agent has shown it since it ended. */
    private record Value(Write write, List<Integer> shownFor) {}

    ExpiryChecker(Scenario scenario, Swarm swarm, ClientLog clients) {
        this.swarm = swarm;
        this.clients = clients;
        this.clocksAreRight = scenario.faults().stream().noneMatch(Fault.Clock.class::isInstance);
        boolean late = scenario.faults().stream()
                .anyMatch(fault -> fault instanceof Fault.Sleep
                        || fault instanceof Fault.Slow
                        || fault instanceof Fault.Pause
                        || fault instanceof Fault.Skip);
        this.roundsMax = late || !clocksAreRight ? SKEWED_ROUNDS_MAX : ROUNDS_MAX;
        this.lastMillis = swarm.trueMillis() + scenario.millisMax();
    }

    @Override
    public void check() {
        while (known < clients.all().size()) {
            Write write = clients.all().get(known++);
            if (!write.entry().isTombstone()) {
                open.add(new Value(write, new ArrayList<>(Collections.nCopies(swarm.capacity(), 0))));
            }
        }
        int[] judged = UpdateTracker.judged(swarm).toArray();
        long nowMillis = swarm.trueMillis();
        open.removeIf(value -> {
            boolean ended = nowMillis >= value.write.endMillis();
            return (ended || swarm.rounds() % EVERY_ROUNDS == 0) && !read(value, judged) && (ended || !ends(value));
        });
    }

    private Agent agent(int index) {
        return Objects.requireNonNull(swarm.agent(index));
    }

    private boolean ends(Value value) {
        return value.write.endMillis() <= lastMillis;
    }

    /** Reads a value at these agents, and returns whether any of them stores it. */
    private boolean read(Value value, int[] agents) {
        Entry entry = value.write.entry();
        boolean held = false;
        for (int index : agents) {
            Entry stored = agent(index).state().get(entry.key());
            boolean holds = entry.equals(stored);
            held |= holds;
            boolean overdue = holds && !swarm.paused(index) && isOverdue(value.write, index);
            value.shownFor.set(index, overdue ? value.shownFor.get(index) + 1 : 0);
            if (value.shownFor.get(index) > roundsMax) {
                reportShown(index, entry);
            } else if (holds
                    && isRunning(value.write)
                    && agent(index).expiries().isExpired(entry)) {
                report(SHOWN, "agent " + index + " hides " + entry);
            } else if (stored != null && isRunning(value.write) && isExpiryOfAnother(stored, value.write)) {
                report(KEPT, stored + " won over " + entry);
            }
        }
        return held;
    }

    private boolean isOverdue(Write write, int index) {
        Agent agent = agent(index);
        // a version that was ahead may have set a later expiry
        return write.lifetime().millis() > 0
                && agent.wallMillis()
                        >= Version.millis(write.entry().version())
                                + write.lifetime().millis()
                && !agent.expiries().isExpired(write.entry())
                && !agent.sync().isIncomplete();
    }

    /** Returns whether nothing can have ended a value yet. */
    private boolean isRunning(Write write) {
        return clocksAreRight && !write.lifetime().withOwner() && swarm.trueMillis() < write.endMillis();
    }

    /** Returns whether a tombstone has replaced a key's newest write, although no client has deleted that key. */
    private boolean isExpiryOfAnother(Entry stored, Write write) {
        return stored.isTombstone()
                && stored.supersedes(write.entry())
                && clients.of(stored.key()).stream()
                        .map(Write::entry)
                        .noneMatch(other -> other.supersedes(write.entry())
                                || (other.isTombstone() && other.owner() == stored.owner()));
    }

    private void reportShown(int index, Entry entry) {
        report(HIDDEN, "agent " + index + " shows " + entry + ", which has ended");
    }

    private void report(String rule, String what) {
        violations.putIfAbsent(rule, new Violation(rule, swarm.rounds(), what));
    }

    /** Returns whether every key that ends in this run has been deleted everywhere. */
    @Override
    public boolean isOver() {
        return open.stream().noneMatch(this::ends);
    }

    @Override
    public List<Violation> violations() {
        // an agent that was away may have brought a value back
        for (Write write : clients.all()) {
            if (write.endMillis() < swarm.trueMillis() - LONG_AGO_MILLIS) {
                UpdateTracker.judged(swarm)
                        .filter(index -> write.entry()
                                        .equals(agent(index)
                                                .state()
                                                .get(write.entry().key()))
                                && isOverdue(write, index))
                        .forEach(index -> reportShown(index, write.entry()));
            }
        }
        UpdateTracker.judged(swarm)
                .forEach(index -> clients.all().stream()
                        .filter(write -> isUnerased(write, agent(index)))
                        .forEach(write -> report(ERASED, "agent " + index + " still stores " + write.entry())));
        return List.copyOf(violations.values());
    }

    /** One that the watermark has passed waits for its next rise. */
    private boolean isUnerased(Write write, Agent agent) {
        Entry entry = write.entry();
        Entry record = agent.expiries().recordOf(entry);
        long keptMillis = swarm.plan().settings().gossip().tombstoneNanos() / 2_000_000 + LONG_AGO_MILLIS;
        return record != null
                && write.lifetime().millis() == 0
                && entry.equals(agent.state().get(entry.key()))
                && agent.expiries().isExpired(entry)
                && entry.version() > agent.state().watermark()
                && Version.millis(record.version()) + keptMillis < agent.wallMillis();
    }
}
