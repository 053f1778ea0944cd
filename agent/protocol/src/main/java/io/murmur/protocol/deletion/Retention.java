package io.murmur.protocol.deletion;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.LastingMembers;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.AbsentMembers;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Raises the watermark over the tombstones that are old enough, and over younger ones if room is short. Those that an
 * absent member lacks stay even then: a rejected write can be retried, but a key that returns goes unnoticed.
 */
final class Retention {
    /**
     * The watermark moves in steps of 1/{@value} of the age at which tombstones are due. When room is short, one
     * collection takes the same fraction of the tombstones.
     */
    static final int STEPS = 8;

    /** Tombstones are collected early only if that frees at least this fraction of a limit. */
    private static final double GAIN_MIN = 1 / 16.0;

    private final Gossip gossip;
    private final MutableContext local;
    private final Settlement settlement;

    /** The last version up to which a scan found no tombstone. It saves scanning the state again in each round. */
    private long tried;

    /** The full peer that has needed a collection since the last round, or 0. */
    private long fullPeer;

    Retention(MutableContext local, Gossip gossip, Settlement settlement) {
        this.gossip = gossip;
        this.local = local;
        this.settlement = settlement;
    }

    /** How short of room the tombstones make an agent. */
    private enum Pressure {
        NONE,
        /** Tombstones take a quarter of the limit. */
        CROWDED,
        /** All entries together take 7/8 of the limit. */
        NEARLY_FULL
    }

    /**
     * Makes the next round collect tombstones if they keep the state from fitting in a peer's room. That peer is
     * incomplete, so it cannot collect them itself.
     */
    void onFullPeer(long peer, Limits room) {
        fullPeer = pressure(room) == Pressure.NEARLY_FULL ? peer : fullPeer;
    }

    /** Returns the highest pressure on the capacity, on this agent's room, and on that of a full peer. */
    private Pressure pressure() {
        if (collectable() == 0) {
            return Pressure.NONE;
        }
        Pressure own = Collections.max(List.of(
                pressure(local.capacity()), pressure(local.state().limits().room())));
        return fullPeer != 0 ? Pressure.NEARLY_FULL : own;
    }

    private Pressure pressure(Limits limits) {
        State state = local.gossipedState();
        KeyExpirer expirer = gossip.expirer();
        long bytes = state.tombstoneBytes() + (expirer == null ? 0 : expirer.spentBytes());
        double share = limits.fill(collectable(), bytes);
        // Collecting early would shorten the horizon in vain if there are few tombstones, or values fill the limit.
        if (share < GAIN_MIN || limits.fill(state.size() - collectable(), state.bytes() - bytes) > 1 - GAIN_MIN) {
            return Pressure.NONE;
        }
        boolean nearlyFull = limits.fill(state.size(), state.bytes()) >= 7 / 8.0;
        return nearlyFull ? Pressure.NEARLY_FULL : share >= 1 / 4.0 ? Pressure.CROWDED : Pressure.NONE;
    }

    private int collectable() {
        KeyExpirer expirer = gossip.expirer();
        return local.gossipedState().tombstones() + (expirer == null ? 0 : expirer.spentCount());
    }

    /** Returns the number of entries that are not tombstones. */
    static int values(State state) {
        return state.size() - state.tombstones();
    }

    /**
     * Returns whether a correct clock could have produced a watermark. A liar can thus shorten the horizon only to the
     * minimum age of a tombstone.
     */
    boolean isPlausible(long watermark) {
        GossipSettings settings = gossip.settings();
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanosMin();
        return Version.millis(watermark) <= latestNanos / NANOS_PER_MILLI;
    }

    /** Lets counters fold, and collects the tombstones that are due. */
    void collect() {
        GossipSettings settings = gossip.settings();
        long retention = settings.tombstoneNanos();
        Pressure pressure = pressure();
        long peer = fullPeer;
        fullPeer = 0;
        settlement.observe(pressure != Pressure.NONE);
        if (gossip.sync().isIncomplete()) {
            // An incomplete agent may have missed any write or deletion. Folding could lose additions to a counter, and
            // a higher watermark could bring deleted values back.
            return;
        }
        long foldable = settlement.foldableMillis();
        assert foldable <= Math.max(0, local.wallMillis() - retention / NANOS_PER_MILLI) : "folds unsettled writes";
        if (foldable > 0) {
            gossip.extension().onSettled(Version.millis(step(foldable, retention)), retention / NANOS_PER_MILLI);
        }
        offerSpread(settings);
        if (pressure == Pressure.NEARLY_FULL && AbsentMembers.exist(local, gossip.extension())) {
            local.observe(new CollectionEvent.KeptForAbsent());
        }
        if (local.isEphemeral() && LastingMembers.exist(local, gossip.extension())) {
            return; // it follows their watermark
        }
        int collectable = collectable();
        if (pressure != Pressure.NONE && settlement.isRunningFor(settings.tombstoneNanosMin())) {
            long age = pressure == Pressure.NEARLY_FULL ? settings.tombstoneNanosMin() : retention;
            long dueMillis = Math.min(local.wallMillis() - age / NANOS_PER_MILLI, settlement.deliveredMillis());
            if (collect(dueMillis, age, settings.horizonNanos() == 0 ? collectable : collectable / STEPS + 1)) {
                local.observe(new CollectionEvent.CollectedForRoom(peer));
            }
            if (pressure() != Pressure.NONE) {
                settlement.onPressure();
            }
        } else if (collectable > 0) {
            long dueMillis = local.wallMillis() - settings.horizonNanos() / NANOS_PER_MILLI;
            collect(Math.min(dueMillis, settlement.settledMillis()), retention, collectable);
        }
    }

    /**
     * Reports to the extension up to when this agent has every lasting member's writes, if it can know that. It reports
     * nothing while one is absent, because that member may hold short shares, which a fold would lose.
     */
    private void offerSpread(GossipSettings settings) {
        long waitMillis = settings.driftNanosMax() / NANOS_PER_MILLI + Deletions.DETECTION_MILLIS;
        if (settlement.isConnectedFor(waitMillis * NANOS_PER_MILLI)
                && gossip.sync().isCurrent()
                && !local.isEphemeral()) {
            long completeMillis = Math.min(local.wallMillis(), gossip.sync().completeMillis());
            gossip.extension().onConnected(completeMillis - waitMillis, waitMillis);
        } else if (settlement.isAloneFor(waitMillis * NANOS_PER_MILLI)
                && gossip.sync().hasAllEntries()) {
            gossip.extension().onAlone(local.wallMillis() - waitMillis, waitMillis);
        }
    }

    /**
     * Returns the time up to which the agent has missed no deletion. With a higher watermark, peers would accept from
     * it the values that they have deleted.
     */
    private long deletionsKnownMillis() {
        return AbsentMembers.isAlone(local, gossip.extension())
                ? Long.MAX_VALUE
                : gossip.sync().completeMillis() - Deletions.DETECTION_MILLIS;
    }

    /** Collects the oldest tombstones up to a time. The watermark stays as low as it can, so that few agents are stale. */
    private boolean collect(long dueMillis, long ageNanos, int count) {
        State gossipedState = local.gossipedState();
        long limit = step(Math.min(dueMillis, deletionsKnownMillis()), ageNanos);
        if (limit <= gossipedState.watermark() || limit == tried || count == 0) {
            return false;
        }
        KeyExpirer expirer = gossip.expirer();
        LongStream.Builder versions = LongStream.builder();
        for (Entry entry : gossipedState.trie()) {
            if (entry.isTombstone()) {
                versions.add(entry.version());
            }
        }
        // A spent entry may already be below the watermark. It is removed only when the watermark rises again.
        if (expirer != null) {
            expirer.spent().forEach(entry -> versions.add(Math.max(entry.version(), gossipedState.watermark() + 1)));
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
        raise(next);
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
        boolean wasShort = pressure() != Pressure.NONE;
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
        }
    }

    long horizonMillis() {
        GossipSettings settings = gossip.settings();
        long ageMillis =
                local.wallMillis() - Version.millis(local.gossipedState().watermark());
        long keptNanos = Math.max(settings.horizonNanos(), Math.max(gossip.forgetNanos(), settings.tombstoneNanos()));
        boolean waits = settings.horizonNanos() == 0 && !settlement.isUnderPressure();
        return Math.clamp(waits ? Long.MAX_VALUE : ageMillis, 0, keptNanos / NANOS_PER_MILLI);
    }
}
