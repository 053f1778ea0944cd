package io.murmur.sidecar.watch;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.sidecar.node.Observer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The latest changes of the agent's entries and members, in their order. Each watch reads them at its own pace, so a slow one
 * does not hold up others. A watch that is too far behind is told so. A change is in the feed only after the agent's reads show
 * it, so a client that is told of it never reads an older value.
 */
public final class Feed implements Observer {
    private final long epoch;
    private final @Nullable Change[] ring;
    /** The places of keys that have ended. Their tombstones come later, and are no news. */
    private final Set<Hash> ended = new LinkedHashSet<>();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final long bytesMax;
    private long bytes;
    private long oldest;
    private long next;
    private long shown;

    /**
     * Begins empty.
     *
     * @param epoch marks positions of this run of the agent, so that positions of earlier runs are recognised
     * @param historyMax the most changes that are kept
     * @param bytesMax the most bytes of their entries, without the last one
     */
    public Feed(long epoch, int historyMax, long bytesMax) {
        this.bytesMax = bytesMax;
        this.epoch = epoch;
        this.ring = new @Nullable Change[historyMax];
    }

    /**
     * A changed entry or member, and its position.
     *
     * @param ended whether the entry has ended by itself
     */
    public record Change(
            long position, @Nullable Entry entry, @Nullable Member member, long delayNanos, boolean ended) {}

    /** @param lost whether changes between the position asked for and these are forgotten */
    record Slice(List<Change> changes, boolean lost) {}

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryWritten written -> changed(written.entry(), 0);
            case Event.EntryApplied applied -> changed(applied.entry(), applied.delayNanos());
            case Event.EntryReturned returned -> changed(returned.entry(), 0);
            case Event.EntryEnded over -> ended(over.entry());
            case Event.MemberChanged changed -> append(null, changed.member(), 0, false);
            default -> {}
        }
    }

    private synchronized void changed(Entry entry, long delayNanos) {
        boolean known = ended.remove(entry.key());
        if (!known || !entry.isTombstone()) {
            append(entry, null, delayNanos, false);
        }
    }

    private synchronized void ended(Entry entry) {
        for (long at = Math.max(shown, oldest); at < next; at++) {
            Change change = ring[(int) (at % ring.length)];
            if (change != null && entry.equals(change.entry())) {
                ring[(int) (at % ring.length)] = null; // it came when it was over already, so nobody has seen it
                bytes -= entry.heldLength();
            }
        }
        if (ended.size() >= ring.length) {
            ended.remove(ended.iterator().next());
        }
        ended.add(entry.key());
        append(entry, null, 0, true);
    }

    private synchronized void append(@Nullable Entry entry, @Nullable Member member, long delayNanos, boolean over) {
        while (next - oldest >= ring.length || (oldest < next && bytes > bytesMax)) {
            forgetOldest();
        }
        ring[(int) (next % ring.length)] = new Change(next, entry, member, delayNanos, over);
        bytes += entry == null ? 0 : entry.heldLength();
        next++;
    }

    private void forgetOldest() {
        int place = (int) (oldest++ % ring.length);
        Change change = ring[place];
        ring[place] = null;
        bytes -= change == null || change.entry() == null ? 0 : change.entry().heldLength();
    }

    @Override
    public void shown() {
        synchronized (this) {
            if (shown == next) {
                return;
            }
            shown = next;
        }
        for (Runnable listener : listeners) {
            listener.run();
        }
    }

    /** Returns the position of the next change. */
    synchronized long position() {
        return shown;
    }

    /** Returns up to {@code max} changes from a position on. */
    synchronized Slice from(long position, int max) {
        List<Change> changes = new ArrayList<>();
        for (long at = Math.max(position, oldest); at < shown && changes.size() < max; at++) {
            Change change = ring[(int) (at % ring.length)];
            if (change != null) {
                changes.add(change);
            }
        }
        return new Slice(changes, position < Math.min(oldest, shown));
    }

    /** Adds a listener that is called after changes, on any thread. */
    void listen(Runnable listener) {
        listeners.add(listener);
    }

    void forget(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the event id of a position. */
    String id(long position) {
        return Long.toHexString(epoch) + "-" + position;
    }

    /** Returns the position after an event id. Returns -1 if the id is not from this run of the agent. */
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
