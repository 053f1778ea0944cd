package io.murmur.protocol.deletion;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.Synchronisation;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Raises the watermark over the tombstones that are old enough, and over younger ones if room is short. */
final class Retention {
    /** The watermark moves in steps of this fraction of an age. For room, it passes this fraction of the tombstones. */
    static final int STEPS = 8;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** The assumed size of a tombstone, with its key and seal. */
    private static final int TOMBSTONE_BYTES = 160;

    private final Gossip gossip;
    private final MutableContext local;
    private final Settlement settlement;

    /** The last limit up to which there was no tombstone. Finding that out scans the state. */
    private long tried;

    Retention(MutableContext local, Gossip gossip, Settlement settlement) {
        this.gossip = gossip;
        this.local = local;
        this.settlement = settlement;
    }

    /** Returns whether tombstones and spent entries take a quarter of the capacity, or the replica is nearly full. */
    static boolean isShortOfRoom(Gossip gossip) {
        State replica = gossip.local().replica();
        KeyExpirer expirer = gossip.expirer();
        long bytes = (long) replica.tombstones() * TOMBSTONE_BYTES + (expirer == null ? 0 : expirer.spentBytes());
        return replica.limits().fill(collectable(gossip), bytes) >= 1 / 4.0 || isNearlyFull(replica);
    }

    private static int collectable(Gossip gossip) {
        KeyExpirer expirer = gossip.expirer();
        return gossip.local().replica().tombstones() + (expirer == null ? 0 : expirer.spentCount());
    }

    /** Returns the number of entries that are not tombstones. */
    static int values(State state) {
        return state.size() - state.tombstones();
    }

    private static boolean isNearlyFull(State state) {
        return state.fill() >= 7 / 8.0;
    }

    /** Returns whether a correct clock could have produced a watermark. */
    boolean isPlausible(long watermark) {
        GossipSettings settings = gossip.settings();
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanosMin();
        return Version.millis(watermark) <= latestNanos / NANOS_PER_MILLI;
    }

    /** Lets counters fold, and collects the tombstones that are due, by passing their watermark to {@code raise}. */
    void collect(LongConsumer raise) {
        GossipSettings settings = gossip.settings();
        long retention = settings.tombstoneNanos();
        settlement.observe();
        long foldable = settlement.foldableMillis();
        assert foldable <= Math.max(0, local.wallMillis() - retention / NANOS_PER_MILLI) : "folds unsettled writes";
        if (foldable > 0) {
            gossip.extension().onSettled(Version.millis(step(foldable, retention)), retention / NANOS_PER_MILLI);
        }
        int collectable = collectable(gossip);
        if (isShortOfRoom(gossip) && settlement.isRunningFor(settings.tombstoneNanosMin())) {
            long age = isNearlyFull(local.replica()) ? settings.tombstoneNanosMin() : retention;
            long dueMillis = local.wallMillis() - age / NANOS_PER_MILLI;
            if (collectable > 0
                    && deletionsKnownMillis() < dueMillis
                    && gossip.sync().isStalled()) {
                gossip.sweep();
            }
            if (collect(dueMillis, age, settings.horizonNanos() == 0 ? collectable : collectable / STEPS + 1, raise)) {
                local.observe(new CollectionEvent.CollectedForRoom());
            }
            if (isShortOfRoom(gossip)) {
                settlement.onPressure();
            }
        } else if (collectable > 0) {
            long dueMillis = local.wallMillis() - settings.horizonNanos() / NANOS_PER_MILLI;
            collect(Math.min(dueMillis, settlement.settledMillis()), retention, collectable, raise);
        }
    }

    /**
     * Returns the time up to which the agent has missed no deletion. Beyond that, its watermark would make peers accept
     * the values that they have deleted. An agent that has lost all its peers risks that only to stay writable.
     */
    private long deletionsKnownMillis() {
        Synchronisation sync = gossip.sync();
        if (local.peers() == 0
                && !local.isRejoining()
                && (!gossip.sync().isAbsenceKnown() || (isNearlyFull(local.state()) && !sync.isIncomplete()))) {
            return Long.MAX_VALUE;
        }
        return Math.max(gossip.sweptMillis(), sync.completeMillis()) - Deletions.DETECTION_MILLIS;
    }

    /** Collects the oldest tombstones up to a time. The watermark stays as low as it can, so that few agents are stale. */
    private boolean collect(long dueMillis, long ageNanos, int count, LongConsumer raise) {
        State replica = local.replica();
        long limit = step(Math.min(dueMillis, deletionsKnownMillis()), ageNanos);
        if (limit <= replica.watermark() || limit == tried || count == 0) {
            return false;
        }
        KeyExpirer expirer = gossip.expirer();
        LongStream.Builder versions = LongStream.builder();
        for (Entry entry : replica.trie()) {
            if (entry.isTombstone()) {
                versions.add(entry.version());
            }
        }
        if (expirer != null) { // one below the watermark needs its next step
            expirer.spent().forEach(entry -> versions.add(Math.max(entry.version(), replica.watermark() + 1)));
        }
        long last = versions.build()
                .filter(version -> version <= limit)
                .sorted()
                .limit(count)
                .max()
                .orElse(Version.NEVER);
        if (last == Version.NEVER) {
            tried = limit;
            return false;
        }
        long next = Math.min(limit, step(Version.millis(last) + ageNanos / STEPS / NANOS_PER_MILLI + 2, ageNanos));
        assert next >= last : "the watermark misses the tombstones that it was chosen for";
        assert isPlausible(next) : "a watermark that peers would refuse";
        raise.accept(next);
        return true;
    }

    /** Returns the latest step up to a time. Agents that collect independently thus compute the same watermark. */
    private static long step(long millis, long ageNanos) {
        long step = ageNanos / STEPS;
        return millis <= 0 ? Version.NEVER : Version.of(millis * NANOS_PER_MILLI / step * step / NANOS_PER_MILLI, 0);
    }

    /** Collects the tombstones up to a watermark, this agent's own or a peer's. */
    void raise(long watermark) {
        State before = local.state();
        boolean wasShort = isShortOfRoom(gossip);
        local.state(before.collect(watermark));
        assert values(local.state()) == values(before) : "a watermark removed a value";
        KeyExpirer expirer = gossip.expirer();
        if (expirer != null && watermark > before.watermark()) {
            expirer.collect(watermark);
        }
        int collected = before.tombstones() - local.state().tombstones();
        if (collected == 0) {
            return;
        }
        local.observe(new Event.TombstonesCollected(collected, watermark));
        if (wasShort && Version.millis(watermark) > settlement.forgottenMillis()) {
            settlement.onPressure();
            if (settlement.isAbsentSince(Version.millis(watermark))) {
                local.observe(new CollectionEvent.CollectedEarly());
            }
        }
    }

    long horizonMillis() {
        GossipSettings settings = gossip.settings();
        long ageMillis = local.wallMillis() - Version.millis(local.replica().watermark());
        long keptNanos = Math.max(settings.horizonNanos(), Math.max(gossip.forgetNanos(), settings.tombstoneNanos()));
        boolean waits = settings.horizonNanos() == 0 && !settlement.isUnderPressure();
        return Math.clamp(waits ? Long.MAX_VALUE : ageMillis, 0, keptNanos / NANOS_PER_MILLI);
    }
}
