package io.murmur.sidecar.feature.kv;

import io.murmur.config.Config;
import io.murmur.config.text.Formats;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.MemoryBudget;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/** Reports the exceptions to the ordinary collection of tombstones. */
public final class CollectionWatch implements Observer, Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.kv.CollectionWatch");

    /** By default, members retry an absent one for this long. */
    private static final Duration SHORT_HORIZON = Duration.ofDays(1);

    private static final Duration HOLD_MIN = Duration.ofHours(1);

    /** Longer than a few rounds of an idle agent. */
    private static final Duration ROUNDS = Duration.ofSeconds(30);

    private final Troubles troubles;
    private final LongSupplier nanoTime;
    private final Duration shortHorizon;
    private final Queue<CollectionEvent> events = new ConcurrentLinkedQueue<>();
    private long keptNanos;
    private long shortUntilNanos;

    /** The watermark of the last collection. */
    private volatile long collected;

    /** The shortest horizon that was configured or logged. */
    private long loggedMillis;

    public CollectionWatch(Config config, Troubles troubles, LongSupplier nanoTime) {
        GossipSettings settings = config.settings().gossip();
        this.troubles = troubles;
        this.nanoTime = nanoTime;
        // A retention that the operator has chosen is no problem, however short.
        this.shortHorizon =
                settings.horizonNanos() == 0 ? Duration.ofNanos(settings.tombstoneNanos() / 2) : SHORT_HORIZON;
        this.loggedMillis = settings.horizonNanos() / 1_000_000;
    }

    @Override
    public void event(Event event) {
        if (event instanceof CollectionEvent collection) {
            events.add(collection);
        } else if (event instanceof Event.TombstonesCollected(int _, long watermark)) {
            collected = watermark;
            long ageMillis = System.currentTimeMillis() - Version.millis(watermark);
            if (ageMillis < loggedMillis / 2) {
                loggedMillis = ageMillis;
                LOG.log(
                        Level.INFO,
                        "the horizon has shrunk: tombstones up to {0} are collected, because an agent is short of"
                                + " capacity or sets gossip.tombstone or membership.forget",
                        Instant.ofEpochMilli(Version.millis(watermark)));
            }
        }
    }

    @Override
    public synchronized void tick() {
        close();
        if (nanoTime.getAsLong() - shortUntilNanos > 0) {
            troubles.clear(Trouble.HORIZON, "the agent no longer shortens the horizon");
        }
        if (nanoTime.getAsLong() - keptNanos > ROUNDS.toNanos()) {
            troubles.clear(Trouble.RETENTION, "tombstones that wait for absent members no longer fill the swarm");
        }
    }

    /** Reports the pending events. */
    @Override
    public synchronized void close() {
        for (CollectionEvent event = events.poll(); event != null; event = events.poll()) {
            report(event);
        }
    }

    /** The trouble lasts until the horizon has doubled, because steady deletions cause the next collection sooner. */
    private void onCollectedForRoom(long peer) {
        Duration horizon = Duration.ofMillis(Math.max(0, System.currentTimeMillis() - Version.millis(collected)));
        if (horizon.compareTo(shortHorizon) < 0) {
            shortUntilNanos = nanoTime.getAsLong() + Math.max(horizon.toNanos(), HOLD_MIN.toNanos());
            troubles.raise(
                    Trouble.HORIZON,
                    "the agent collects tombstones for lack of room"
                            + (peer == 0
                                    ? ""
                                    : " at the member " + HexFormat.of().toHexDigits(peer))
                            + ", and has cut the swarm's horizon to "
                            + Formats.duration(horizon)
                            + ". A member that is stopped for longer may discard values. Raise that agent's heap and limits, or delete fewer"
                            + " keys; to accept a short horizon, set gossip.tombstone");
        }
    }

    private void report(CollectionEvent event) {
        switch (event) {
            case CollectionEvent.Reconciled(int rescued, var _) -> {
                if (rescued > 0) {
                    LOG.log(
                            Level.INFO,
                            "kept {0} old {0,choice,1#entry|1<entries} that the swarm may not have received",
                            rescued);
                }
            }
            case CollectionEvent.CollectedForRoom(long peer) -> onCollectedForRoom(peer);
            case CollectionEvent.KeptForAbsent() -> {
                keptNanos = nanoTime.getAsLong();
                troubles.raise(
                        Trouble.RETENTION,
                        "the swarm is nearly full, and keeps the tombstones that an absent member or group lacks: "
                                + MemoryBudget.END_ABSENCE + ", or raise the capacity");
            }
            case CollectionEvent.WatermarkReset(long watermark) ->
                LOG.log(
                        Level.WARNING,
                        "reset the watermark of collected tombstones, {0}, which is too recent for this clock",
                        Instant.ofEpochMilli(Version.millis(watermark)));
        }
    }
}
