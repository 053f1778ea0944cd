package io.murmur.hierarchical.tree.spread;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.flow.Allowances;
import io.murmur.protocol.flow.Lane;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the swarm's write rate. Every agent receives every update, so each can detect by itself whether updates are
 * streaming, and whether the relays can carry more. The estimates are leaky buckets, stored as the time at which they
 * are empty.
 */
final class UpdateRate {
    /** The updates per interval that are still sent one by one. Also the burst that starts a stream. */
    private static final int SINGLE_MAX = 8;
    /** A stream ends at most this many intervals after its last update. */
    private static final int MEMORY_INTERVALS = 3;
    /** The relays' estimated backlog at which writes are rejected, in intervals. */
    private static final int BACKLOG_INTERVALS = 3;
    /** Quiet writers are rejected too once they alone have saturated the relays for this many. */
    private static final int SATURATED_INTERVALS = 15;
    /** An agent counts as behind for this many intervals after an overdue update, in which a probe compares roots. */
    private static final int BEHIND_INTERVALS = 10;
    /** The bytes on the wire for each byte of an entry, with the headers of its share of a datagram. */
    private static final double WIRE_FACTOR = 1.25;

    /** The time in which all attempts of a job arrive. */
    private static final long RECENT_MILLIS = 4_000;

    private final AgentContext local;
    private long updatesUntilNanos = Long.MIN_VALUE;
    private long backlogUntilNanos = Long.MIN_VALUE;
    private long quietBacklogUntilNanos = Long.MIN_VALUE;
    private long unsaturatedNanos;
    private long behindUntilNanos = Long.MIN_VALUE;
    private long arrivalNanos = Long.MIN_VALUE;
    private long catchingUpUntilNanos = Long.MIN_VALUE;

    /**
     * The lanes of all writers, because quiet lanes are rejected only if they alone keep the relays behind. Null until
     * the relays are saturated, and again once they have caught up.
     */
    private @Nullable Allowances lanes;

    UpdateRate(AgentContext local) {
        this.local = local;
    }

    /**
     * Records an update.
     *
     * @param relayedBytes how many bytes of entries the busiest relay sends for it
     */
    void record(Entry entry, long relayedBytes) {
        SendBudget budget = local.limiter().budget();
        long interval = budget.intervalNanos();
        updatesUntilNanos = filled(updatesUntilNanos, interval / SINGLE_MAX, (1 + MEMORY_INTERVALS) * interval);
        long sendingNanos = (long) (WIRE_FACTOR * relayedBytes / budget.payloadBytesMax() * interval);
        if (backlogUntilNanos <= local.nowNanos()) {
            lanes = null;
        } else if (lanes == null && isSaturated()) {
            lanes = new Allowances();
        }
        backlogUntilNanos = filled(backlogUntilNanos, sendingNanos, 2 * BACKLOG_INTERVALS * interval);
        if (lanes == null || chargeIsQuiet(lanes, entry)) {
            unsaturatedNanos = saturates(quietBacklogUntilNanos) ? unsaturatedNanos : local.nowNanos();
            quietBacklogUntilNanos = filled(quietBacklogUntilNanos, sendingNanos, 2 * BACKLOG_INTERVALS * interval);
        }
    }

    /** Charges an entry to its writer's lane. Returns whether that lane was quiet. */
    private boolean chargeIsQuiet(Allowances all, Entry entry) {
        int lane = (31 * Long.hashCode(entry.owner()) + Lane.of(entry.keyBytes(), 1)) & Integer.MAX_VALUE;
        boolean quiet = all.isQuiet(lane, local.nowNanos());
        all.charge(lane, 1, false, local.nowNanos());
        return quiet;
    }

    private long filled(long untilNanos, long addedNanos, long maxNanos) {
        long now = local.nowNanos();
        return Math.min(Math.max(untilNanos, now) + addedNanos, now + maxNanos);
    }

    /** Returns whether updates are so frequent that waiting for the next ones saves many datagrams. */
    boolean isStreaming() {
        return updatesUntilNanos > local.nowNanos() + intervalNanos();
    }

    /** Records that a new entry has arrived, by any path. */
    void recordArrival(Entry entry) {
        arrivalNanos = local.nowNanos();
        catchingUpUntilNanos = isRecent(entry) ? catchingUpUntilNanos : arrivalNanos + RECENT_MILLIS * NANOS_PER_MILLI;
    }

    /** Returns whether the jobs of an entry's first multicast may still arrive. */
    boolean isRecent(Entry entry) {
        return local.wallMillis() - Version.millis(entry.version()) < RECENT_MILLIS;
    }

    /** Returns whether an old entry has arrived lately, as after a partition, so that jobs for old entries are due. */
    boolean isCatchingUp() {
        return local.nowNanos() < catchingUpUntilNanos;
    }

    /** Returns whether a new entry has arrived at the time of the current input. */
    boolean hasJustArrived() {
        return arrivalNanos == local.nowNanos();
    }

    /** Records that repair delivered an update that the multicast should have delivered long ago. */
    void recordOverdue() {
        behindUntilNanos = local.nowNanos() + BEHIND_INTERVALS * intervalNanos();
    }

    /** Returns whether this agent probably lacks more updates than those that are in flight in a stream. */
    boolean isBehindStream() {
        return behindUntilNanos > local.nowNanos() && isStreaming();
    }

    /** Returns whether the relays are sending as much as their bandwidth allows. */
    boolean isSaturated() {
        return saturates(backlogUntilNanos);
    }

    private boolean saturates(long untilNanos) {
        return untilNanos > local.nowNanos() + BACKLOG_INTERVALS * intervalNanos();
    }

    /** Returns whether quiet lanes alone keep the relays saturated. A noisy writer goes on if its estimate is lower. */
    boolean isOverloaded() {
        return saturates(quietBacklogUntilNanos)
                && local.nowNanos() - unsaturatedNanos > SATURATED_INTERVALS * intervalNanos();
    }

    /** Returns whether all estimates have run out, so that a new instance would behave alike. */
    boolean isIdle() {
        long bucketsNanos = Math.max(updatesUntilNanos, backlogUntilNanos);
        long flagsNanos = Math.max(behindUntilNanos, catchingUpUntilNanos);
        return Math.max(bucketsNanos, flagsNanos) <= local.nowNanos() && !hasJustArrived();
    }

    private long intervalNanos() {
        return local.limiter().budget().intervalNanos();
    }
}
