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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A bounded, ordered history of changes to entries and members. A change wakes only the watches that it concerns. Each reads at its own pace, so a slow one delays
 * no other, and one that falls too far behind is notified. A change is published only once reads reflect it, so a
 * client never reads a value older than an event it has received.
 */
public final class Feed implements Observer {
    final EncodedEvents events = new EncodedEvents();

    private final long epoch;
    private final @Nullable Change[] ring;
    /** The key hashes of expired entries. Their tombstones arrive later and are not reported again. */
    private final Set<Hash> expiredKeys = new LinkedHashSet<>();

    private final PrefixMap<Cursor> cursors = new PrefixMap<>();
    /** The cursors that an unpublished change concerns. */
    private final Set<Cursor> due = new LinkedHashSet<>();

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
            FeatureSignals signals) {
        /** Returns whether this stands for evicted changes. */
        boolean isGap() {
            return entry == null && member == null;
        }
    }

    /** A reader's position. It passes over the changes that do not concern it, so their eviction is no loss. */
    static final class Cursor {
        private final Interest interest;
        private Runnable listener = () -> {};
        private long position;
        /** The position after the last change that may concern it. */
        private long end;

        Cursor(Interest interest) {
            this.interest = interest;
        }

        private void concern(long change) {
            position = position >= end ? change : position;
            end = change + 1;
        }
    }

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
        for (byte[] subject : Interest.subjectsOf(entry)) {
            cursors.forEachMatch(subject, cursor -> {
                cursor.concern(next);
                due.add(cursor);
            });
        }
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
        List<Cursor> woken;
        synchronized (this) {
            published = next;
            if (due.isEmpty()) {
                return;
            }
            woken = List.copyOf(due);
            due.clear();
        }
        woken.forEach(cursor -> cursor.listener.run());
    }

    /** Returns the position of the next change to be published. */
    synchronized long position() {
        return published;
    }

    /** Returns a cursor's next change, or null. If that was evicted, returns a gap that reaches the present. */
    synchronized @Nullable Change read(Cursor cursor) {
        while (cursor.position < Math.min(cursor.end, published)) {
            if (cursor.position < oldest) {
                cursor.position = published;
                return new Change(published - 1, null, null, 0, false, FeatureSignals.NONE);
            }
            Change change = ring[(int) (cursor.position++ % ring.length)];
            if (change != null) {
                return change;
            }
        }
        return null;
    }

    /** Starts a cursor at a position. The listener runs on any thread, when changes of interest have been published. */
    synchronized void open(Cursor cursor, long position, Runnable listener) {
        cursor.listener = listener;
        cursor.position = position;
        cursor.end = next;
        cursor.interest.prefixes().forEach(prefix -> cursors.add(prefix, cursor));
        if (published < next) {
            due.add(cursor);
        }
    }

    synchronized void close(Cursor cursor) {
        cursor.interest.prefixes().forEach(prefix -> cursors.remove(prefix, cursor));
        due.remove(cursor);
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
