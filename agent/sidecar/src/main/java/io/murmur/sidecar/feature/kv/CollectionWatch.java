package io.murmur.sidecar.feature.kv;

import io.murmur.config.Config;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Reports the exceptions to the ordinary collection of tombstones. */
public final class CollectionWatch implements Observer, Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.kv.CollectionWatch");

    private final Troubles troubles;
    private final long retentionNanos;
    private final Queue<CollectionEvent> events = new ConcurrentLinkedQueue<>();
    private long earlyNanos;

    /** The shortest horizon that was configured or logged. */
    private long loggedMillis;

    public CollectionWatch(Config config, Troubles troubles) {
        this.troubles = troubles;
        this.retentionNanos = config.settings().gossip().tombstoneNanos();
        this.loggedMillis = config.settings().gossip().horizonNanos() / 1_000_000;
    }

    @Override
    public void event(Event event) {
        if (event instanceof CollectionEvent collection) {
            events.add(collection);
        } else if (event instanceof Event.TombstonesCollected(int _, long watermark)) {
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
        if (System.nanoTime() - earlyNanos > retentionNanos) {
            troubles.clear(Trouble.RETENTION, "tombstones are no longer collected early");
        }
    }

    /** Reports the pending events. */
    @Override
    public synchronized void close() {
        for (CollectionEvent event = events.poll(); event != null; event = events.poll()) {
            report(event);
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
            case CollectionEvent.CollectedForRoom() -> {}
            case CollectionEvent.CollectedEarly() -> {
                earlyNanos = System.nanoTime();
                troubles.raise(
                        Trouble.RETENTION,
                        "an agent is short of capacity, so tombstones are collected although a member or group is"
                                + " absent, and a partition may undo deletions: `murmur doctor` names them. Forget those that are"
                                + " gone for good, or raise the limits");
            }
            case CollectionEvent.WatermarkReset(long watermark) ->
                LOG.log(
                        Level.WARNING,
                        "reset the watermark of collected tombstones, {0}, which is too recent for this clock",
                        Instant.ofEpochMilli(Version.millis(watermark)));
        }
    }
}
