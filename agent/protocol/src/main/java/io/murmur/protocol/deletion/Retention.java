package io.murmur.protocol.deletion;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.stream.LongStream;

/** Raises the watermark over the tombstones that are old enough, and over younger ones if room is short. */
final class Retention {
    /** The watermark moves in steps of this fraction of an age. For room, it passes this fraction of the tombstones. */
    static final int STEPS = 8;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** The assumed size of a tombstone, with its key and seal. */
    private static final int TOMBSTONE_BYTES = 160;

    private final Gossip gossip;
    private final AgentContext local;
    private final Settlement settlement;

    /** The last limit up to which there was no tombstone. Finding that out scans the state. */
    private long tried;

    Retention(Gossip gossip, Settlement settlement) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.settlement = settlement;
    }

    /** Returns whether tombstones take a quarter of the capacity, or the state is nearly full. */
    static boolean isShortOfRoom(State state) {
        int tombstones = state.tombstones();
        return state.limits().fill(tombstones, (long) tombstones * TOMBSTONE_BYTES) >= 1 / 4.0 || isNearlyFull(state);
    }

    private static boolean isNearlyFull(State state) {
        return state.limits().fill(state.size(), state.bytes()) >= 7 / 8.0;
    }

    /** Returns whether a correct clock could have produced a watermark. */
    boolean isPlausible(long watermark) {
        GossipSettings settings = gossip.settings();
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanosMin();
        return Version.millis(watermark) <= latestNanos / NANOS_PER_MILLI;
    }

    /** Lets counters fold, and collects the tombstones that are due. */
    void collect() {
        GossipSettings settings = gossip.settings();
        long retention = settings.tombstoneNanos();
        settlement.observe();
        long foldable = settlement.foldableMillis();
        if (foldable > 0) {
            gossip.extension().onSettled(Version.millis(step(foldable, retention)), retention / NANOS_PER_MILLI);
        }
        State state = local.state();
        long age = isNearlyFull(state) ? settings.tombstoneNanosMin() : retention;
        if (isShortOfRoom(state) && settlement.isRunningFor(settings.tombstoneNanosMin())) {
            int count = settings.horizonNanos() == 0 ? state.tombstones() : state.tombstones() / STEPS + 1;
            collect(local.wallMillis() - age / NANOS_PER_MILLI, age, count);
            if (local.state().watermark() > state.watermark()) {
                local.observe(new CollectionEvent.CollectedForRoom());
            }
            if (isShortOfRoom(local.state())) {
                settlement.onPressure();
            }
        } else if (state.tombstones() > 0) {
            long dueMillis = local.wallMillis() - settings.horizonNanos() / NANOS_PER_MILLI;
            collect(Math.min(dueMillis, settlement.settledMillis()), retention, state.tombstones());
        }
    }

    /** Collects the oldest tombstones up to a time. The watermark stays as low as it can, so that few agents are stale. */
    private void collect(long limitMillis, long ageNanos, int count) {
        long limit = step(limitMillis, ageNanos);
        if (limit <= local.state().watermark() || limit == tried) {
            return;
        }
        LongStream.Builder versions = LongStream.builder();
        for (Entry entry : local.state().trie()) {
            if (entry.isTombstone() && entry.version() <= limit) {
                versions.add(entry.version());
            }
        }
        long last = versions.build().sorted().limit(count).max().orElse(Version.NEVER);
        if (last == Version.NEVER) {
            tried = limit;
        } else {
            raise(Math.min(limit, step(Version.millis(last) + ageNanos / STEPS / NANOS_PER_MILLI + 2, ageNanos)));
        }
    }

    /** Returns the latest step up to a time. Agents that collect independently thus compute the same watermark. */
    private static long step(long millis, long ageNanos) {
        long step = ageNanos / STEPS;
        return millis <= 0 ? Version.NEVER : Version.of(millis * NANOS_PER_MILLI / step * step / NANOS_PER_MILLI, 0);
    }

    /** Collects the tombstones up to a watermark, this agent's own or a peer's. */
    void raise(long watermark) {
        State before = local.state();
        local.state(before.collect(watermark));
        int collected = before.tombstones() - local.state().tombstones();
        if (collected == 0) {
            return;
        }
        local.observe(new Event.TombstonesCollected(collected, watermark));
        if (isShortOfRoom(before) && Version.millis(watermark) > settlement.forgottenMillis()) {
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
