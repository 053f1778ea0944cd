package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.ClockSkew;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Folds old shares into bases, and deletes what the bases cover. It acts only while the agent may collect tombstones,
 * and only on shares as old as those tombstones. An addition is therefore as safe as a plain write.
 *
 * <p>Any agent may fold, and all compute the same base. Each waits for a random time first, so that few do.
 */
public final class CounterFolder {
    /** The maximum number of writes in one gossip round. */
    private static final int BATCH_MAX = 64;

    /** The waits, and the age of a base before it replaces anything, are this fraction of the retention. */
    static final int STEPS = 8;

    private static final long NOT_WAITING = Long.MIN_VALUE;

    private final AgentContext local;
    private final boolean foldsShort;
    private long dueNanos = NOT_WAITING;

    /** @param foldsShort whether it folds short shares into subtotals instead */
    public CounterFolder(AgentContext local, boolean foldsShort) {
        this.foldsShort = foldsShort;
        this.local = local;
    }

    /** Returns whether an entry is a short share or a subtotal. */
    public static boolean isShort(Entry entry) {
        Share share = Counter.share(entry);
        return share != null && (share.isShort() || share.isSubtotal());
    }

    /** Returns whether it is this agent's turn to {@link #fold}. Called in each round in which it has settled. */
    public boolean isDue(long retentionMillis) {
        if (dueNanos == NOT_WAITING) {
            dueNanos = local.nowNanos() + local.random().staggered(retentionMillis * 1_000_000 / STEPS);
        }
        ClockSkew skew = local.clockSkewOrNull();
        return local.nowNanos() >= dueNanos && (skew == null || skew.skewNanos() == 0);
    }

    /**
     * Queues the next batch of writes. The turn ends when nothing is left, so a rejected write is retried.
     *
     * @param settledMillis the time up to which this agent has every write
     */
    public void fold(Parts parts, long settledMillis, long retentionMillis) {
        int writes = 0;
        for (String name : parts.names(ValueKind.COUNTER, null, Integer.MAX_VALUE)) {
            Counter counter = Counter.read(parts, name);
            writes += foldsShort
                    ? foldShort(name, counter, settledMillis, retentionMillis, BATCH_MAX - writes)
                    : fold(name, counter, settledMillis, retentionMillis, BATCH_MAX - writes);
            if (writes >= BATCH_MAX) {
                break;
            }
        }
        dueNanos = writes == 0 ? NOT_WAITING : dueNanos;
    }

    private int fold(String name, Counter counter, long settledMillis, long retentionMillis, int max) {
        if (!counter.base().equals(Base.NONE)
                && Fences.find(local, name, counter.base().horizonMillis()) != null) {
            return 0; // it is about to be deleted
        }
        // A reader that saw a deletion before the base would miss those additions.
        boolean hasSpread = counter.foldedMillis() + retentionMillis / STEPS <= local.wallMillis();
        int deletions = hasSpread ? delete(counter.obsolete(), max) : 0;
        return deletions + (writeBase(name, counter, settledMillis) ? 1 : 0);
    }

    /** One step at a time, so that a stream of new subtotals cannot postpone the deletions for ever. */
    private int foldShort(String name, Counter counter, long settledMillis, long retentionMillis, int max) {
        if (!counter.subtotalledBefore(Long.MAX_VALUE).isEmpty()) {
            return delete(counter.subtotalledBefore(local.wallMillis() - retentionMillis / STEPS), max);
        }
        Map<Long, Share> next = new LinkedHashMap<>();
        counter.shares().stream()
                .filter(Share::isSubtotal)
                .forEach(subtotal -> next.put(subtotal.endMillis(), subtotal));
        if (next.values().stream().anyMatch(subtotal -> Fences.find(local, name, subtotal.closeMillis()) != null)) {
            return 0; // it is about to be deleted
        }
        for (Share share : counter.shares()) {
            if (share.isShort() && share.closeMillis() <= settledMillis) {
                next.compute(share.endMillis(), (_, sum) -> sum == null ? share.folded() : sum.folding(share));
            }
        }
        next.values()
                .removeIf(subtotal -> counter.shares().contains(subtotal)
                        || Fences.find(local, name, subtotal.closeMillis()) != null);
        next.values().forEach(subtotal -> local.write(Bytes.of(subtotal.key(name)), Bytes.of(subtotal.value())));
        return next.size();
    }

    private int delete(List<Part> obsolete, int max) {
        List<Part> batch = obsolete.subList(0, Math.min(max, obsolete.size()));
        batch.forEach(part -> local.write(Bytes.of(part.entry().keyBytes()), null));
        return batch.size();
    }

    private boolean writeBase(String name, Counter counter, long settledMillis) {
        Base next = counter.base();
        for (Share share : counter.shares()) {
            next = share.endMillis() <= settledMillis ? next.plus(share) : next;
        }
        boolean grown = !next.equals(counter.base()) && Fences.find(local, name, next.horizonMillis()) == null;
        if (grown) {
            local.write(Bytes.of(next.key(name)), Bytes.NONE);
        }
        return grown;
    }
}
