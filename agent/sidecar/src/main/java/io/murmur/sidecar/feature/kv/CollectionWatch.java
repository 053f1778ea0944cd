package io.murmur.sidecar.feature.kv;

import io.murmur.config.Config;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Reports the exceptions to the ordinary collection of tombstones, and saves what the agent discards. */
public final class CollectionWatch implements Observer, Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.kv.CollectionWatch");
    private static final int ERASE_TICKS = 30;

    private final Troubles troubles;
    private final @Nullable DiscardedEntries files;
    private final Duration keep;
    private final long retentionNanos;
    private final Queue<CollectionEvent> events = new ConcurrentLinkedQueue<>();
    private long earlyNanos;
    private long ticks;

    public CollectionWatch(Config config, Troubles troubles) {
        String dataDir = config.store().dataDir();
        this.troubles = troubles;
        this.files = dataDir.isEmpty() ? null : new DiscardedEntries(Path.of(dataDir, "discarded"));
        this.keep = Duration.ofNanos(config.store().eraseAfter().nanos() / 2);
        this.retentionNanos = config.settings().gossip().tombstoneNanos();
    }

    @Override
    public void event(Event event) {
        if (event instanceof CollectionEvent collection) {
            events.add(collection);
        }
    }

    @Override
    public synchronized void tick() {
        close();
        if (System.nanoTime() - earlyNanos > retentionNanos) {
            troubles.clear(Trouble.RETENTION, "tombstones are no longer collected early");
        }
        try {
            if (files != null && ticks++ % ERASE_TICKS == 0) {
                files.erase(keep, System.currentTimeMillis());
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot erase old files in {0}: {1}", files.directory(), StoreException.describe(e));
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
            case CollectionEvent.Reconciled(int rescued, List<Entry> discarded) -> {
                if (rescued > 0) {
                    LOG.log(
                            Level.INFO,
                            "kept {0} old {0,choice,1#entry|1<entries} that the swarm never received",
                            rescued);
                }
                reportDiscarded(
                        discarded.stream().filter(Entries::isOfApplication).toList());
            }
            case CollectionEvent.CollectedEarly() -> {
                earlyNanos = System.nanoTime();
                troubles.raise(
                        Trouble.RETENTION,
                        "an agent is short of capacity, so tombstones are collected although a member or group is"
                                + " absent, and its return may undo deletions: run `murmur forget` for those that are"
                                + " gone for good, or raise the limits");
            }
            case CollectionEvent.WatermarkReset(long watermark) ->
                LOG.log(
                        Level.WARNING,
                        "reset the watermark of collected tombstones, {0}, which is too recent for this clock",
                        Instant.ofEpochMilli(Version.millis(watermark)));
        }
    }

    private void reportDiscarded(List<Entry> entries) {
        if (!entries.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "discarded {0} old entries that the swarm lacks, which count as deleted; {1}",
                    entries.size(),
                    save(entries));
        }
    }

    private String save(List<Entry> entries) {
        if (files == null) {
            return "without store.dataDir, they are not saved";
        }
        try {
            int saved = files.save(entries, System.currentTimeMillis());
            return saved + " are saved in " + files.directory() + ", for `murmur batch`";
        } catch (IOException e) {
            return "cannot save them in " + files.directory() + ": " + StoreException.describe(e);
        }
    }
}
