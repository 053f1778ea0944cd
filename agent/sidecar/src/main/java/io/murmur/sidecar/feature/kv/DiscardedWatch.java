package io.murmur.sidecar.feature.kv;

import io.murmur.config.Config;
import io.murmur.config.HeapShares;
import io.murmur.config.text.Formats;
import io.murmur.disk.Deadlines;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.store.DiscardedStore;
import io.murmur.sidecar.host.store.DiscardedValue;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Saves the values of applications that the agent discards after an absence, reports them, and erases them in time. */
public final class DiscardedWatch implements Observer, Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.kv.DiscardedWatch");
    private static final int ERASE_TICKS = 10;

    private final DiscardedStore store;
    private final Troubles troubles;
    private final InstantSource clock;
    private final @Nullable DiscardedBatches files;
    private final Duration keep;
    private final Deadlines deadlines;
    private final long bytesMax;
    private final Queue<List<Entry>> unwritten = new ConcurrentLinkedQueue<>();
    private long ticks;

    public DiscardedWatch(
            Config config, DiscardedStore store, Troubles troubles, InstantSource clock, LongSupplier nanoTime) {
        String dataDir = config.store().dataDir();
        this.store = store;
        this.troubles = troubles;
        this.clock = clock;
        this.files = dataDir.isEmpty() ? null : new DiscardedBatches(Path.of(dataDir, "discarded"));
        // The store needs the other half to rewrite its file.
        this.keep = Duration.ofNanos(config.store().eraseAfter().nanos() / 2);
        this.deadlines = new Deadlines(keep, clock, nanoTime);
        this.bytesMax = HeapShares.of(config).entries().memoryBytesMax();
    }

    @Override
    public void event(Event event) {
        if (event instanceof CollectionEvent.Reconciled reconciled) {
            save(reconciled.discarded());
        }
    }

    /** Runs within the input, so the store never sees a state without these values before it has them. */
    private void save(List<Entry> discarded) {
        Map<Hash, Entry> expiries = new HashMap<>();
        discarded.stream()
                .filter(ExpiryRecord::is)
                .forEach(expiry -> expiries.put(ExpiryRecord.position(expiry).mixed(expiry.owner()), expiry));
        List<Entry> entries =
                discarded.stream().filter(Entries::isOfApplication).toList();
        if (entries.isEmpty()) {
            return;
        }
        long now = clock.millis();
        int dropped = store.add(
                entries.stream()
                        .map(entry -> new DiscardedValue(
                                entry, expiries.get(entry.key().mixed(entry.owner())), now))
                        .toList(),
                bytesMax);
        if (dropped > 0) {
            LOG.log(Level.WARNING, "erased {0} discarded values early, to make room for newer ones", dropped);
        }
        unwritten.add(entries);
    }

    synchronized long untilMillis(DiscardedValue value) {
        long planned = value.sinceMillis() + keep.toMillis();
        long actual = clock.millis() + deadlines.leftMillis(value.sinceMillis());
        return planned - actual > 1_000 ? actual : planned; // they differ once the clock is set back
    }

    @Override
    public synchronized void tick() {
        close();
        if (ticks++ % ERASE_TICKS == 0) {
            long now = clock.millis();
            List<DiscardedValue> due =
                    store.all().stream().filter(value -> isDue(value, now)).toList();
            due.forEach(store::remove);
            if (!due.isEmpty()) {
                LOG.log(Level.INFO, "erased {0} discarded values whose deadline or TTL has passed", due.size());
            }
            eraseFiles(deadlines::isDue);
        }
        updateHealth();
    }

    private boolean isDue(DiscardedValue value, long nowMillis) {
        Entry expiry = value.expiry();
        return deadlines.isDue(value.sinceMillis())
                || (expiry != null && ExpiryRecord.ends(expiry, value.entry(), nowMillis));
    }

    synchronized void drop(List<DiscardedValue> values) {
        values.forEach(store::remove);
        if (store.all().isEmpty()) {
            unwritten.clear();
            eraseFiles(_ -> true);
        }
        updateHealth();
    }

    synchronized void updateHealth() {
        List<DiscardedValue> values = store.all();
        if (values.isEmpty()) {
            troubles.clear(Trouble.DISCARDED, "no discarded values remain");
            return;
        }
        long until = values.stream().mapToLong(this::untilMillis).min().orElseThrow();
        troubles.raise(
                Trouble.DISCARDED,
                "after a long absence, the agent discarded " + Formats.count(values.size(), "value")
                        + " that the swarm lacks and has probably deleted. Until "
                        + Formats.time(until)
                        + (files == null ? " or the agent stops" : "")
                        + ", `murmur discarded` lists them. Add --restore to keep them, or run `murmur discarded --drop`");
    }

    private void eraseFiles(LongPredicate isDue) {
        try {
            if (files != null) {
                files.erase(isDue);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot erase old files in {0}: {1}", files.directory(), StoreException.describe(e));
        }
    }

    /** Writes the pending batch files. */
    @Override
    public synchronized void close() {
        for (List<Entry> entries = unwritten.poll(); entries != null; entries = unwritten.poll()) {
            try {
                if (files != null) {
                    files.save(entries, clock.millis());
                }
            } catch (IOException e) {
                LOG.log(Level.WARNING, "cannot write to {0}: {1}", files.directory(), StoreException.describe(e));
            }
        }
    }
}
