package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.SpreadLog;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far each update has spread. If the population is fixed and every update has its own key, it counts agents
 * as they apply an update. Otherwise it scans all agents after each round.
 */
final class UpdateTracker {
    private static final double[] SHARES = {0.5, 0.99, 0.9999, 1};

    private final SpreadLog log = new SpreadLog();
    private final boolean counted;
    private final boolean timed;
    private final RunObserver observer;
    private final List<Update> all = new ArrayList<>();
    private final List<Update> open = new ArrayList<>();
    private long holders;
    private long live;

    /** One write. */
    static final class Update {
        private final Entry entry;
        private final int number;
        private final long writtenRound;
        private final long writtenNanos;
        private final long[] reached = new long[SHARES.length];
        private final long[] reachedNanos = new long[SHARES.length];
        private long holders;
        private long spreadNanos;
        private boolean lost;

        Update(Entry entry, int number, long writtenRound, long writtenNanos) {
            this.entry = entry;
            this.number = number;
            this.writtenRound = writtenRound;
            this.writtenNanos = writtenNanos;
            Arrays.fill(reached, -1);
            Arrays.fill(reachedNanos, -1);
        }

        Entry entry() {
            return entry;
        }

        long writtenRound() {
            return writtenRound;
        }

        /** Returns how many live agents had the update at the last poll. */
        long holders() {
            return holders;
        }

        /** Returns the rounds from the write until all live agents had it, or -1. */
        long rounds() {
            return reached[SHARES.length - 1];
        }

        /**
         * Records the fractions of the live agents that the update has reached in this round.
         *
         * @param arrivals the sorted times at which agents applied it in this round
         */
        private void recordShares(long round, long live, long[] arrivals) {
            for (int i = 0; i < SHARES.length; i++) {
                long surplus = holders - (long) Math.ceil(SHARES[i] * live);
                if (reached[i] < 0 && surplus >= 0 && holders > 0) {
                    reached[i] = round - writtenRound;
                    // without such an arrival, the fraction was reached because other agents stopped
                    int decisive = (int) (arrivals.length - 1 - surplus);
                    reachedNanos[i] = decisive >= 0 ? arrivals[decisive] - writtenNanos : spreadNanos;
                }
            }
        }

        private boolean isLostWith(LongPredicate writers) {
            return lost && writers.test(entry.owner());
        }

        private boolean done() {
            return lost || rounds() >= 0;
        }
    }

    /** The live agents that have the same state. */
    private static final class Cohort {
        private final State state;
        private int size;

        Cohort(State state) {
            this.state = state;
        }

        private boolean holds(Entry entry) {
            Entry held = state.get(entry.key());
            return held == null ? entry.version() <= state.watermark() : !entry.supersedes(held);
        }

        /**
         * Like {@link #holds}, but also accepts the same value at another version: a writer with a skewed clock
         * corrects it.
         */
        private boolean holdsValue(Entry entry) {
            Entry held = state.get(entry.key());
            return holds(entry) || (held != null && !held.isTombstone() && held.hasSameContent(entry));
        }
    }

    /**
     * Creates a tracker.
     *
     * @param counted whether counting the agents that apply an update is sufficient
     * @param timing the time model; only network timing has times to record
     * @param observer receives the number of holders of each update
     */
    UpdateTracker(boolean counted, TimingKind timing, RunObserver observer) {
        this.timed = timing == TimingKind.NETWORK;
        this.counted = counted;
        this.observer = observer;
    }

    /** Returns the log, which must receive the agents' events. */
    SpreadLog log() {
        return log;
    }

    void wrote(Entry entry, int writer, long round, long nowNanos) {
        observer.onWorkloadWrite(entry, writer, nowNanos);
        Update update = new Update(entry, log.track(entry), round, nowNanos);
        log.setTimed(update.number, timed);
        all.add(update);
        open.add(update);
    }

    /** Updates the holder counts after a round. */
    void poll(Swarm swarm) {
        if (open.isEmpty()) {
            return;
        }
        List<Cohort> cohorts = counted ? List.of() : cohorts(swarm);
        live = counted
                ? swarm.plan().agents()
                : cohorts.stream().mapToLong(cohort -> cohort.size).sum();
        for (Update update : open) {
            holders = counted ? log.holders(update.number) : holders(cohorts, update.entry);
            update.holders = holders;
            update.recordShares(swarm.rounds(), live, log.drainArrivals(update.number));
            update.spreadNanos = Math.max(0, log.lastNanos(update.number) - update.writtenNanos);
            update.lost = holders == 0 && !isHeldAsleep(swarm, update.entry);
            observer.onSpread(update.entry, holders, live);
            log.setTimed(update.number, timed && !update.done());
        }
        open.removeIf(Update::done);
    }

    /** Returns whether a suspended agent has the entry, and so will spread it when it resumes. */
    private static boolean isHeldAsleep(Swarm swarm, Entry entry) {
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = swarm.agent(index);
            if (agent != null
                    && swarm.running(index)
                    && swarm.suspended(index)
                    && new Cohort(agent.state()).holds(entry)) {
                return true;
            }
        }
        return false;
    }

    private static long holders(List<Cohort> cohorts, Entry entry) {
        long sum = 0;
        for (Cohort cohort : cohorts) {
            sum += cohort.holds(entry) ? cohort.size : 0;
        }
        return sum;
    }

    private static List<Cohort> cohorts(Swarm swarm) {
        Map<Hash, Cohort> cohorts = new LinkedHashMap<>();
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = swarm.agent(index);
            if (agent != null && judged(swarm, index)) {
                cohorts.computeIfAbsent(agent.state().root(), root -> new Cohort(agent.state())).size++;
            }
        }
        return List.copyOf(cohorts.values());
    }

    /**
     * Returns the round before which all live agents have every write. Updates lost with their last holder are ignored.
     */
    long heldBefore(Swarm swarm) {
        List<Cohort> cohorts = cohorts(swarm);
        return updates().stream()
                .filter(update -> !cohorts.stream().allMatch(cohort -> cohort.holdsValue(update.entry)))
                .mapToLong(Update::writtenRound)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the live agents that lack a write from before a round. */
    IntStream lacking(Swarm swarm, long round) {
        List<Update> due =
                updates().stream().filter(update -> update.writtenRound < round).toList();
        return judged(swarm).filter(index -> {
            Cohort own = new Cohort(Objects.requireNonNull(swarm.agent(index)).state());
            return !due.stream().allMatch(update -> own.holdsValue(update.entry));
        });
    }

    /** Returns the number of written updates that no live agent has any more. */
    long gone(Swarm swarm) {
        if (counted) {
            return (long) all.size() - updates().size();
        }
        List<Cohort> cohorts = cohorts(swarm);
        return all.stream()
                .filter(update -> cohorts.stream().noneMatch(cohort -> cohort.holdsValue(update.entry)))
                .count();
    }

    /** Returns the first entry that was written, or null. */
    @Nullable
    Entry first() {
        return all.isEmpty() ? null : all.getFirst().entry;
    }

    /** Returns how many updates were written. */
    long written() {
        return all.size();
    }

    /** Returns whether an agent is running, not suspended and not leaving. */
    static boolean live(Swarm swarm, int index) {
        Agent agent = swarm.agent(index);
        return agent != null
                && swarm.running(index)
                && !swarm.suspended(index)
                && agent.lifecycle() != Lifecycle.LEAVING
                && agent.lifecycle() != Lifecycle.LEFT;
    }

    /** Returns whether expectations apply to an agent, because it is live and honest. */
    static boolean judged(Swarm swarm, int index) {
        return swarm.honest(index) && live(swarm, index);
    }

    static IntStream judged(Swarm swarm) {
        return IntStream.range(0, swarm.capacity()).filter(index -> judged(swarm, index));
    }

    /** Returns whether every update has reached all live agents or was lost with its last holder. */
    boolean settled() {
        return open.isEmpty();
    }

    List<Update> open() {
        return open;
    }

    /** Returns the number of updates of some writers that were lost before they had reached all agents. */
    long lostWith(LongPredicate writers) {
        return all.stream().filter(update -> update.isLostWith(writers)).count();
    }

    /**
     * Returns the updates that were lost or, as of {@code round}, have taken more than {@code rounds} rounds.
     *
     * @param excused the ids of the writers whose updates may be lost
     */
    List<Update> overdue(int rounds, long round, LongPredicate excused) {
        return all.stream()
                .filter(update -> !update.isLostWith(excused))
                .filter(update -> update.lost
                        || update.rounds() > rounds
                        || (update.rounds() < 0 && round - update.writtenRound > rounds))
                .toList();
    }

    /** Returns the updates that were not lost with their holders. */
    List<Update> updates() {
        return all.stream().filter(update -> !update.lost).toList();
    }

    /** Returns how many live agents had the most recently polled update. */
    long holders() {
        return holders;
    }

    long live() {
        return live;
    }

    /** Returns the distribution of the rounds that updates took. */
    Updates distribution() {
        List<Update> updates = updates();
        return Updates.of(
                updates.size(),
                updates.stream()
                        .mapToLong(Update::rounds)
                        .filter(rounds -> rounds >= 0)
                        .toArray(),
                updates.stream()
                        .filter(update -> update.rounds() >= 0)
                        .mapToLong(update -> update.spreadNanos)
                        .toArray());
    }

    /** Returns the rounds of the slowest update. */
    Reach slowest() {
        @Nullable Update slowest = null;
        for (Update update : updates()) {
            if (slowest == null || slower(update, slowest)) {
                slowest = update;
            }
        }
        return slowest == null ? Reach.NEVER : Reach.of(slowest.reached);
    }

    /** Returns the nanoseconds of the update that took longest. Lockstep timing has none. */
    Reach slowestNanos() {
        return updates().stream()
                .filter(_ -> timed)
                .max(Comparator.comparingLong(update -> update.rounds() < 0 ? Long.MAX_VALUE : update.spreadNanos))
                .map(update -> Reach.of(update.reachedNanos))
                .orElse(Reach.NEVER);
    }

    private static boolean slower(Update one, Update other) {
        return other.rounds() >= 0 && (one.rounds() < 0 || one.rounds() > other.rounds());
    }
}
