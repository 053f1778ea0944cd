package io.murmur.ledger.state;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The latest changes of a shard's keys and locks, numbered from 1. */
public final class ChangeFeed {
    static final int CHANGES_MAX = 1 << 16;
    private static final long BYTES_MAX = 16 << 20;

    /** A change, and its position. */
    public record Numbered(long position, LedgerValue value) {}

    /** The changes that match a prefix, up to a position. */
    public record Stretch(List<Numbered> changes, long position) {}

    private final @Nullable LedgerValue[] ring = new LedgerValue[CHANGES_MAX];
    private long forgotten;
    private long position;
    private long bytes;

    ChangeFeed(long forgotten) {
        this.forgotten = forgotten;
        this.position = forgotten;
    }

    void add(LedgerValue change) {
        bytes += ShardRows.weight(change);
        while (position - forgotten == CHANGES_MAX || bytes > BYTES_MAX) {
            forget(forgotten + 1);
        }
        ring[slot(++position)] = change;
    }

    /** Drops the changes up to a position. */
    void forget(long through) {
        while (forgotten < Math.min(through, position)) {
            forgotten++;
            bytes -= ShardRows.weight(at(forgotten));
            ring[slot(forgotten)] = null;
        }
    }

    /** Records a gap in the feed, which invalidates all earlier cursors. */
    void skip() {
        forget(position);
        forgotten = ++position;
    }

    Stretch read(String prefix, long after) {
        if (after < forgotten) {
            throw new LedgerException(
                    LedgerException.Reason.COMPACTED,
                    "the changes after this cursor are no longer kept: list the keys, and watch from there");
        }
        List<Numbered> found = new ArrayList<>();
        long reached = after;
        for (long weight = 0; reached < position && weight < LedgerLimits.TRANSACTION_BYTES_MAX; ) {
            LedgerValue change = at(++reached);
            if (StepRules.matches(change.key(), prefix)) {
                found.add(new Numbered(reached, change));
                weight += ShardRows.weight(change);
            }
        }
        return new Stretch(found, reached);
    }

    Numbered find(String key, long version) {
        for (long number = position; number > forgotten; number--) {
            if (at(number).version() == version && at(number).key().equals(key)) {
                return new Numbered(number, at(number));
            }
        }
        throw new LedgerException(
                LedgerException.Reason.COMPACTED,
                "the key never had version " + version + ", or that write is no longer kept");
    }

    List<LedgerValue> since(long after) {
        return LongStream.rangeClosed(after + 1, position).mapToObj(this::at).toList();
    }

    long bytes() {
        return bytes;
    }

    long forgotten() {
        return forgotten;
    }

    long position() {
        return position;
    }

    private LedgerValue at(long number) {
        return requireNonNull(ring[slot(number)]);
    }

    private static int slot(long number) {
        return (int) (number % CHANGES_MAX);
    }
}
