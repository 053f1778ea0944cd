package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.SpreadLog;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when which share of the live agents held each update. If the same agents run all the time, and each update has
 * its own key, agents are counted as they take it in. Otherwise all agents are looked at after each round.
 */
final class UpdateTracker {
    private static final double[] SHARES = {0.5, 0.99, 0.9999, 1};

    private final SpreadLog log = new SpreadLog();
    private final boolean counted;
    private final Chronicler chronicler;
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
        private long holders;
        private long spreadNanos;
        private boolean lost;

        Update(Entry entry, int number, long writtenRound, long writtenNanos) {
            this.entry = entry;
            this.number = number;
            this.writtenRound = writtenRound;
            this.writtenNanos = writtenNanos;
            Arrays.fill(reached, -1);
        }

        Entry entry() {
            return entry;
        }

        long writtenRound() {
            return writtenRound;
        }

        /** Returns how many live agents held the update when they were last looked at. */
        long holders() {
            return holders;
        }

        /** Returns the rounds from the write until all live agents held it, or -1. */
        long rounds() {
            return reached[SHARES.length - 1];
        }

        private boolean done() {
            return lost || rounds() >= 0;
        }
    }

    /** The live agents that hold the same state. */
    private static final class Camp {
        private final State state;
        private int size;

        Camp(State state) {
            this.state = state;
        }

        private boolean holds(Entry entry) {
            Entry held = state.get(entry.key());
            return held == null ? entry.version() <= state.watermark() : !entry.supersedes(held);
        }

        /** Returns whether the entry is held. Its writer may have corrected the version, if a clock was wrong. */
        private boolean keeps(Entry entry) {
            Entry held = state.get(entry.key());
            return holds(entry)
                    || (held != null && entry.kind() == Kind.INLINE && Arrays.equals(held.value(), entry.value()));
        }
    }

    /**
     * Makes a tracker.
     *
     * @param counted whether it is enough to count the agents that take an update in
     * @param chronicler is told how many hold each update
     */
    UpdateTracker(boolean counted, Chronicler chronicler) {
        this.counted = counted;
        this.chronicler = chronicler;
    }

    /** Returns the log that must see the agents' events. */
    SpreadLog log() {
        return log;
    }

    void wrote(Entry entry, long round, long nowNanos) {
        Update update = new Update(entry, log.follow(entry), round, nowNanos);
        all.add(update);
        open.add(update);
    }

    /** Looks at what each agent holds after a round. */
    void look(Swarm swarm) {
        List<Camp> camps = counted ? List.of() : camps(swarm);
        live = counted
                ? swarm.plan().agents()
                : camps.stream().mapToLong(camp -> camp.size).sum();
        for (Update update : open) {
            holders = counted ? log.holders(update.number) : holders(camps, update.entry);
            update.holders = holders;
            update.spreadNanos = Math.max(0, log.lastNanos(update.number) - update.writtenNanos);
            update.lost = holders == 0 && !isHeldAsleep(swarm, update.entry);
            chronicler.held(update.entry, holders, live);
            for (int i = 0; i < SHARES.length; i++) {
                if (update.reached[i] < 0 && holders >= Math.ceil(SHARES[i] * live) && holders > 0) {
                    update.reached[i] = swarm.rounds() - update.writtenRound;
                }
            }
        }
        open.removeIf(Update::done);
    }

    /** Returns whether an agent holds the entry whose machine sleeps. It spreads the entry when it wakes up. */
    private static boolean isHeldAsleep(Swarm swarm, Entry entry) {
        for (int index = 0; index < swarm.places(); index++) {
            Agent agent = swarm.agent(index);
            if (agent != null && swarm.running(index) && swarm.asleep(index) && new Camp(agent.state()).holds(entry)) {
                return true;
            }
        }
        return false;
    }

    private static long holders(List<Camp> camps, Entry entry) {
        long sum = 0;
        for (Camp camp : camps) {
            sum += camp.holds(entry) ? camp.size : 0;
        }
        return sum;
    }

    private static List<Camp> camps(Swarm swarm) {
        Map<Hash, Camp> camps = new LinkedHashMap<>();
        for (int index = 0; index < swarm.places(); index++) {
            Agent agent = swarm.agent(index);
            if (agent != null && live(swarm, index)) {
                camps.computeIfAbsent(agent.state().root(), root -> new Camp(agent.state())).size++;
            }
        }
        return List.copyOf(camps.values());
    }

    /**
     * Returns the round up to which all live agents hold everything written. Updates that ended with their last holder do
     * not count.
     */
    long heldBefore(Swarm swarm) {
        List<Camp> camps = camps(swarm);
        return updates().stream()
                .filter(update -> !camps.stream().allMatch(camp -> camp.keeps(update.entry)))
                .mapToLong(Update::writtenRound)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns how many updates are held by no live agent any more, though they were written. */
    long gone(Swarm swarm) {
        if (counted) {
            return (long) all.size() - updates().size();
        }
        List<Camp> camps = camps(swarm);
        return all.stream()
                .filter(update -> camps.stream().noneMatch(camp -> camp.keeps(update.entry)))
                .count();
    }

    /** Returns how many updates were written. */
    long written() {
        return all.size();
    }

    /** Returns whether an agent runs on a machine that is awake, and means to stay. */
    static boolean live(Swarm swarm, int index) {
        Agent agent = swarm.agent(index);
        return agent != null
                && swarm.running(index)
                && !swarm.asleep(index)
                && agent.lifecycle() != Lifecycle.LEAVING
                && agent.lifecycle() != Lifecycle.LEFT;
    }

    /** Returns whether every update was held by all live agents, or was lost with the last agent that held it. */
    boolean settled() {
        return open.isEmpty();
    }

    List<Update> open() {
        return open;
    }

    /** Returns the updates that were lost with their holders, or that took longer than so many rounds up to a round. */
    List<Update> overdue(int rounds, long round) {
        return all.stream()
                .filter(update -> update.lost
                        || update.rounds() > rounds
                        || (update.rounds() < 0 && round - update.writtenRound > rounds))
                .toList();
    }

    /** Returns the updates that were not lost with their holders. */
    List<Update> updates() {
        return all.stream().filter(update -> !update.lost).toList();
    }

    /** Returns how many live agents held the update that was looked at last. */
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
                        .max()
                        .orElse(-1));
    }

    /** Returns the rounds of the update that took longest. */
    Rounds slowest() {
        @Nullable Update slowest = null;
        for (Update update : updates()) {
            if (slowest == null || slower(update, slowest)) {
                slowest = update;
            }
        }
        if (slowest == null) {
            return new Rounds(-1, -1, -1, -1);
        }
        return new Rounds(slowest.reached[0], slowest.reached[1], slowest.reached[2], slowest.reached[3]);
    }

    private static boolean slower(Update one, Update other) {
        return other.rounds() >= 0 && (one.rounds() < 0 || one.rounds() > other.rounds());
    }
}
