package io.murmur.protocol.host;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.Event.ClockChange;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the skew of the local wall clock from the timestamps in peers' datagrams. It uses the median offset, so one
 * faulty or Byzantine member cannot shift it. With a single peer, it is unknown which clock is wrong.
 *
 * <p>Agents reject versions beyond the drift limit. If the skew exceeds half of that limit, the agent reports it and
 * follows its peers' time until its own clock recovers. Otherwise one side would ignore the other's writes. With a
 * single peer, only the agent that is behind follows.
 *
 * <p>Only the clocks of {@link LastingMembers} count. Beside them, an ephemeral agent does not even count its own.
 */
public final class ClockSkew {
    private static final int PEERS_MAX = 16;
    /** Samples this much older than the newest one are ignored. */
    private static final long SAMPLE_AGE_NANOS_MAX = 60_000_000_000L;
    /**
     * How long a new estimate must persist before it is used. Datagrams queued during a pause carry stale timestamps.
     */
    private static final long CONFIRM_NANOS = 3_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE;

    private final AgentContext local;
    private final long driftNanosMax;
    private final Table timestamps = new Table();
    private final Table versions = new Table();
    private long wallAheadNanos;
    private long followedNanos;
    private long skewNanos;
    private boolean followed;
    private long steppedNanos;
    private long pendingSinceNanos = NEVER;

    /** How many members must agree: 2, or 1 if there are no more whose clocks count. */
    private int needed = 1;

    /** Whether this agent is ephemeral, and takes the time of lasting members as it is. */
    private boolean defers;

    /** The latest clock sample of some members, each as an offset from local input time. */
    private static final class Table {
        private final long[] members = new long[PEERS_MAX];
        private final @Nullable Address[] sources = new @Nullable Address[PEERS_MAX];
        private final long[] aheadNanos = new long[PEERS_MAX];
        private final long[] sampledNanos = new long[PEERS_MAX];
        private int size;

        /** Replaces the samples of this member and from this source: ids cost nothing, and may be forged. */
        void put(long member, @Nullable Address source, long ahead, long now) {
            for (int i = size - 1; i >= 0; i--) {
                if (members[i] == member || (source != null && source.equals(sources[i]))) {
                    remove(i);
                }
            }
            if (size == PEERS_MAX) {
                remove(oldest());
            }
            set(size++, member, source, ahead, now);
        }

        private int oldest() {
            int oldest = 0;
            for (int slot = 1; slot < size; slot++) {
                oldest = sampledNanos[slot] < sampledNanos[oldest] ? slot : oldest;
            }
            return oldest;
        }

        private void remove(int slot) {
            size--;
            set(slot, members[size], sources[size], aheadNanos[size], sampledNanos[size]);
        }

        private void set(int slot, long member, @Nullable Address source, long ahead, long now) {
            members[slot] = member;
            sources[slot] = source;
            aheadNanos[slot] = ahead;
            sampledNanos[slot] = now;
        }

        /** Returns how far the local clock is ahead of each recently sampled member, in ascending order. */
        long[] differences(long ownAheadNanos) {
            long latest = NEVER;
            for (int i = 0; i < size; i++) {
                latest = Math.max(latest, sampledNanos[i]);
            }
            long[] differences = new long[size];
            int count = 0;
            for (int i = 0; i < size; i++) {
                if (latest - sampledNanos[i] <= SAMPLE_AGE_NANOS_MAX) {
                    differences[count++] = ownAheadNanos - aheadNanos[i];
                }
            }
            long[] recent = Arrays.copyOf(differences, count);
            Arrays.sort(recent);
            return recent;
        }
    }

    ClockSkew(AgentContext local, long driftNanosMax) {
        this.local = local;
        this.driftNanosMax = driftNanosMax;
    }

    /** Records the wall-clock timestamp of a member's datagram. */
    public void onTimestamp(Extension extension, long member, Address source, long millis) {
        if (timestamps.size == 1
                && local.isEphemeral()
                && !LastingMembers.contains(local, extension, timestamps.members[0])
                && LastingMembers.contains(local, extension, member)) {
            timestamps.remove(0); // that seed may be a job too
        }
        // The first to respond is a seed. A job that it sends to a group of jobs may hear from no other lasting member.
        boolean first = timestamps.size == 0 && local.isEphemeral();
        boolean joining = local.lifecycle() == Lifecycle.JOINING;
        if (first
                || (joining
                        ? LastingMembers.contains(local, extension, member)
                        : LastingMembers.decides(local, extension, member))) {
            timestamps.put(member, source, millis * NANOS_PER_MILLI - local.nowNanos(), local.nowNanos());
            countClocks(extension);
            evaluate(first);
        }
    }

    /** Records a version that is too far in the future: a lower bound on its owner's clock. */
    public void onFutureVersion(Extension extension, long owner, long millis) {
        if (timestamps.size == 0 && LastingMembers.decides(local, extension, owner)) {
            versions.put(owner, null, millis * NANOS_PER_MILLI - local.nowNanos(), local.nowNanos());
            evaluate(false);
        }
    }

    private void countClocks(Extension extension) {
        boolean exist = LastingMembers.exist(local, extension);
        defers = local.isEphemeral() && (exist || local.lifecycle() == Lifecycle.JOINING);
        long others = exist ? LastingMembers.peers(local) : local.peers();
        if (others < 2 && extension.hasOtherGroups()) {
            others += extension
                    .lastingLeaders()
                    .filter(leader -> !local.roster().isLive(leader))
                    .distinct()
                    .limit(2)
                    .count();
        }
        needed = defers ? 1 : Math.clamp(others, 1, 2);
    }

    /**
     * Drops the samples of members that have left, or an agent that stays alone would keep their time for good. An
     * ephemeral agent has no better one. Called in each round.
     */
    public void onRound(Extension extension) {
        int before = timestamps.size;
        for (int slot = before - 1; slot >= 0 && !defers; slot--) {
            Member member = local.roster().find(timestamps.members[slot]);
            if (member != null && member.isGone()) {
                timestamps.remove(slot);
            }
        }
        if (timestamps.size < before) {
            countClocks(extension);
            if (timestamps.size == 0 && skewNanos != 0) {
                use(0, false);
            }
        }
    }

    /**
     * Handles a step of the local wall clock, and re-evaluates the skew immediately.
     *
     * @param aheadNanos the new offset of the wall clock from input time
     */
    public void onStep(long aheadNanos) {
        long before = wallNanos();
        long stepped = steppedNanos;
        wallAheadNanos = aheadNanos;
        evaluate(true);
        steppedNanos = stepped; // following the peers may have undone the step
        noteStepFrom(before);
    }

    private void noteStepFrom(long beforeNanos) {
        if (Math.abs(wallNanos() - beforeNanos) > driftNanosMax / 2) {
            steppedNanos = local.nowNanos();
        }
    }

    /** Returns the input time at which the time that this agent uses last jumped, or 0. */
    public long steppedNanos() {
        return steppedNanos;
    }

    long wallAheadNanos() {
        return wallAheadNanos;
    }

    /** Returns the local wall-clock time, or the peers' time if the local clock is known to be wrong. */
    long wallNanos() {
        return local.nowNanos() + wallAheadNanos + followedNanos;
    }

    /** Returns how far the local wall clock is ahead of the peers': negative if behind, 0 if within tolerance. */
    public long skewNanos() {
        return skewNanos;
    }

    /** Returns whether enough peers have confirmed the time that this agent uses. */
    public boolean isConfirmed() {
        return pendingSinceNanos == NEVER && enough(timestamps) && (skewNanos == 0 || followed);
    }

    /**
     * Returns whether peers would reject this agent's writes. That happens when only their versions show that the local
     * clock is behind, which is too little evidence to follow their time.
     */
    public boolean tooFarBehind() {
        return !followed && skewNanos < -driftNanosMax;
    }

    private boolean enough(Table table) {
        return table.size >= (table == timestamps ? needed : 2);
    }

    private void evaluate(boolean immediately) {
        Table table = timestamps.size > 0 ? timestamps : versions;
        if (!enough(table)) {
            return;
        }
        long[] differences = table.differences(wallAheadNanos);
        long median = defers ? differences[(differences.length - 1) / 2] : median(differences);
        // A skew ends at a lower threshold than it begins, so that an offset near it does not flap.
        boolean off = Math.abs(median) > (skewNanos == 0 ? driftNanosMax / 2 : driftNanosMax * 2 / 5);
        long found = off ? median : 0;
        if (Math.abs(found - skewNanos) <= driftNanosMax / 10) {
            pendingSinceNanos = NEVER;
            return;
        }
        if (pendingSinceNanos == NEVER) {
            pendingSinceNanos = local.nowNanos();
        }
        // a delayed datagram cannot make the time in use look behind, and writes in the meantime would be too old
        boolean behind = found + followedNanos < -driftNanosMax && table == timestamps;
        if (immediately || behind || local.nowNanos() - pendingSinceNanos >= CONFIRM_NANOS) {
            use(found, table == timestamps && (defers || found < 0 || differences.length > 1));
        }
    }

    private void use(long foundNanos, boolean follow) {
        long before = wallNanos();
        pendingSinceNanos = NEVER;
        skewNanos = foundNanos;
        followed = follow;
        followedNanos = follow ? -foundNanos : 0;
        noteStepFrom(before);
        local.observe(new Event.ClockChanged(foundNanos == 0 ? ClockChange.AGREES : ClockChange.DIFFERS, foundNanos));
    }

    /**
     * Returns the median, including this agent's own 0. Of two middle clocks the later one counts, so that all agents with
     * the same samples follow the same clock.
     */
    private static long median(long[] ascending) {
        int middle = ascending.length / 2;
        return Math.clamp(0, ascending[Math.max(0, middle - 1)], ascending[middle]);
    }
}
