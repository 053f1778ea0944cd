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
    private final Limits limits;
    private final double fillMax;
    private int size;
    private long bytes;
    private Reserve reserve;

    /** @param fillMax the fraction of the limits that entries may take */
    Merge(State state, Limits limits, double fillMax) {
        this.state = state;
        this.limits = limits;
        this.fillMax = fillMax;
        this.size = state.size();
        this.bytes = state.bytes();
        this.reserve = state.reserve();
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
                    reserve = entries.size() > 1 ? reserve.replace(own, entry) : reserve;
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

    /** Seals differ in length, so they do not count for a replacement. A deletion therefore always fits. */
    private boolean fits(Entry entry, @Nullable Entry own) {
        if (own != null && entry.valueLength() <= own.valueLength()) {
            return true;
        }
        int grown = size + (own == null ? 1 : 0);
        long grownBytes = bytes + growth(entry, own);
        if (limits.fill(grown, grownBytes) <= fillMax) {
            return true;
        }
        boolean inReserve = state.limits().fill(grown, grownBytes) <= Limits.ROOM + Reserve.SHARE;
        if (inReserve && own != null && !own.isTombstone() && OwnedName.isInternal(entry)) {
            return true; // or a service that has failed would stay listed as healthy
        }
        // The second case covers a state that was saved with higher limits.
        return Reserve.covers(entry)
                && (inReserve
                        || state.limits().fill(reserve.trie().size() + 1, reserve.bytes() + entry.accountedLength())
                                <= Reserve.SHARE);
    }
}
