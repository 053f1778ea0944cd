package io.murmur.protocol.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries a state accepts.
 *
 * <p>It accounts for the capacity that accepted entries use, so that a batch stops at the limits just as single entries
 * do.
 */
final class Merge {

    private static final Comparator<Entry> BY_KEY_WINNERS_FIRST = (a, b) -> {
        int keys = a.key().compareTo(b.key());
        if (keys != 0 || a.equals(b)) {
            return keys;
        }
        return a.supersedes(b) ? -1 : 1;
    };

    private final State state;
    private int size;
    private long bytes;

    Merge(State state) {
        this.state = state;
        this.size = state.size();
        this.bytes = state.bytes();
    }

    /** Returns the entries to apply, sorted by key. Of several for one key, only the winner is considered. */
    List<Entry> fresh(List<Entry> entries) {
        List<Entry> sorted = entries;
        if (entries.size() > 1) {
            sorted = new ArrayList<>(entries);
            sorted.sort(BY_KEY_WINNERS_FIRST);
        }
        List<Entry> fresh = new ArrayList<>(sorted.size());
        Entry previous = null;
        for (Entry entry : sorted) {
            if (previous == null || !previous.key().equals(entry.key())) {
                Entry own = state.get(entry.key());
                if (judge(entry, own) == Verdict.FRESH) {
                    fresh.add(entry);
                    size += own == null ? 1 : 0;
                    bytes += growth(entry, own);
                }
            }
            previous = entry;
        }
        return fresh;
    }

    /** @param own the entry currently stored for the same key */
    Verdict judge(Entry entry, @Nullable Entry own) {
        if (own != null && own.equals(entry)) {
            return Verdict.DUPLICATE;
        }
        if (own != null && own.supersedes(entry)) {
            return Verdict.STALE;
        }
        if (entry.isTombstone() && entry.version() <= state.watermark()) {
            return Verdict.BEHIND_WATERMARK;
        }
        if (!state.limits().admit(entry)) {
            return Verdict.TOO_LARGE;
        }
        return fits(entry, own) ? Verdict.FRESH : Verdict.FULL;
    }

    /** Returns how many bytes the state grows by if {@code entry} replaces {@code own}. */
    static int growth(Entry entry, @Nullable Entry own) {
        return entry.accountedLength() - (own == null ? 0 : own.accountedLength());
    }

    private boolean fits(Entry entry, @Nullable Entry own) {
        Limits limits = state.limits();
        int growth = growth(entry, own);
        if (growth <= 0) {
            return true;
        }
        int grown = size + (own == null ? 1 : 0);
        return (own != null || grown <= limits.entriesMax())
                && bytes + growth <= limits.stateBytesMax()
                && Limits.memoryBytes(grown, bytes + growth) <= limits.memoryBytesMax();
    }
}
