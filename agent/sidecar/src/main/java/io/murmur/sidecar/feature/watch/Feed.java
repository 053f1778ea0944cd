package io.murmur.sidecar.feature.watch;

import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.telemetry.FeatureSignals;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A bounded, ordered history of changes to entries and members. Each watch reads at its own pace, so a slow one delays
 * no other, and one that falls too far behind is notified. A change is published only once reads reflect it, so a
 * client never reads a value older than an event it has received.
 */
public final class Feed implements Observer {
    private final long epoch;
    private final @Nullable Change[] ring;
    /** The key hashes of expired entries. Their tombstones arrive later and are not reported again. */
    private final Set<Hash> expiredKeys = new LinkedHashSet<>();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final long bytesMax;
    private long bytes;
    private long oldest;
    private long next;
    private long published;
    private FeatureSignals signals = FeatureSignals.NONE;

    /**
     * Creates an empty feed.
     *
     * @param epoch identifies this run of the agent, so that positions from earlier runs are recognised
     * @param historyMax the maximum number of changes retained
     * @param bytesMax the maximum total size of their entries, not counting the newest
     */
    public Feed(long epoch, int historyMax, long bytesMax) {
        this.bytesMax = bytesMax;
        this.epoch = epoch;
        this.ring = new @Nullable Change[historyMax];
    }

    /**
     * A change to an entry or a member, with its position in the feed.
     *
     * @param expired whether the entry expired
     * @param signals records its deliveries in the entry's trace
     */
    public record Change(
            long position,
            @Nullable Entry entry,
            @Nullable Member member,
            long delayNanos,
            boolean expired,
            FeatureSignals signals) {}

    /** @param lost whether changes between the requested position and these were evicted */
    record Slice(List<Change> changes, boolean lost) {}

    /** Starts tracing the deliveries of later changes. */
    public synchronized Feed tracedBy(FeatureSignals recorder) {
        signals = recorder;
        return this;
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryWritten written -> onChanged(written.entry(), 0);
            case Event.EntryApplied applied -> onChanged(applied.entry(), applied.delayNanos());
            case Event.EntryRevived returned -> onChanged(returned.entry(), 0);
            case Event.EntryExpired expired -> onExpired(expired.entry());
            case CollectionEvent.Reconciled reconciled -> onDiscarded(reconciled.discarded());
            case Event.MemberChanged changed -> append(null, changed.member(), 0, false);
            default -> {}
        }
    }

    private synchronized void onChanged(Entry entry, long delayNanos) {
        boolean wasExpired = expiredKeys.remove(entry.key());
        if (!wasExpired || !entry.isTombstone()) {
            append(entry, null, delayNanos, false);
        }
    }

    /** Reports deletions whose tombstones the agent has missed. */
    private void onDiscarded(List<Entry> entries) {
        Hasher hasher = new Hasher();
        for (Entry entry : entries) {
            if (Entries.isOfApplication(entry)) {
                Origin origin = new Origin(entry.version(), entry.owner(), entry.scope());
                onChanged(Entry.tombstone(origin, entry.keyBytes(), hasher), 0);
            }
        }
    }

    private synchronized void onExpired(Entry entry) {
        for (long at = Math.max(published, oldest); at < next; at++) {
            Change change = ring[(int) (at % ring.length)];
            if (change != null && entry.equals(change.entry())) {
                ring[(int) (at % ring.length)] = null; // it arrived already expired, so no reader saw it
                bytes -= entry.accountedLength();
            }
        }
        if (expiredKeys.size() >= ring.length) {
            expiredKeys.remove(expiredKeys.iterator().next());
        }
        expiredKeys.add(entry.key());
        append(entry, null, 0, true);
    }

    private synchronized void append(@Nullable Entry entry, @Nullable Member member, long delayNanos, boolean expired) {
        while (next - oldest >= ring.length || (oldest < next && bytes > bytesMax)) {
            evictOldest();
        }
        FeatureSignals caused = entry == null || expired ? FeatureSignals.NONE : signals.causedBy(entry);
        ring[(int) (next % ring.length)] = new Change(next, entry, member, delayNanos, expired, caused);
        bytes += entry == null ? 0 : entry.accountedLength();
        next++;
    }

    private void evictOldest() {
        int slot = (int) (oldest++ % ring.length);
        Change change = ring[slot];
        ring[slot] = null;
        bytes -= change == null || change.entry() == null ? 0 : change.entry().accountedLength();
    }

    @Override
    public void viewPublished() {
        synchronized (this) {
            if (published == next) {
                return;
            }
            published = next;
        }
        for (Runnable listener : listeners) {
            listener.run();
        }
    }

    /** Returns the position of the next change to be published. */
    synchronized long position() {
        return published;
    }

    /** Returns up to {@code max} changes, starting at a position. */
    synchronized Slice from(long position, int max) {
        List<Change> changes = new ArrayList<>();
        for (long at = Math.max(position, oldest); at < published && changes.size() < max; at++) {
            Change change = ring[(int) (at % ring.length)];
            if (change != null) {
                changes.add(change);
            }
        }
        return new Slice(changes, position < Math.min(oldest, published));
    }

    /** Adds a listener that runs after changes, on any thread. */
    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the event id of a position. */
    String id(long position) {
        return Long.toHexString(epoch) + "-" + position;
    }

    /** Returns the position after an event id, or -1 if the id is not from this run of the agent. */
    long after(String id) {
        int dash = id.indexOf('-');
        if (dash < 0 || !id.substring(0, dash).equals(Long.toHexString(epoch))) {
            return -1;
        }
        try {
            long position = Long.parseLong(id.substring(dash + 1)) + 1;
            return position < 0 || position > position() ? -1 : position;
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
