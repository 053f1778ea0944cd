package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The current entries that a job has written, and no lasting peer has saved. They are offered in the background, because
 * a write can stay in effect although nobody waits for it.
 */
final class UnsavedWrites {
    private static final int OFFERED_MAX = 128;
    private static final long RETRY_NANOS = 1_000_000_000L;

    /** Half the time after which the swarm folds a job's short share of a counter, with it or without. */
    private static final long LATE_MILLIS = 20_000;

    private final Gossip gossip;
    private final Map<Hash, Entry> entries = new LinkedHashMap<>();
    private long offerNanos = Long.MIN_VALUE;
    private long lateNanos = Long.MIN_VALUE;

    UnsavedWrites(Gossip gossip) {
        this.gossip = gossip;
    }

    void onWritten(Entry entry) {
        entries.put(entry.key(), entry);
    }

    void onSaved(Entry entry) {
        if (entries.remove(entry.key(), entry)) {
            checkAge(entry);
        }
    }

    private void checkAge(Entry entry) {
        if (gossip.local().wallMillis() - Version.millis(entry.version()) > LATE_MILLIS) {
            lateNanos = gossip.local().nowNanos();
        }
    }

    boolean wasLateSince(long nanos) {
        entries.values().forEach(this::checkAge);
        return lateNanos > nanos;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns those that must outlast the job, and forgets the others. */
    List<Entry> list() {
        entries.values().forEach(this::checkAge);
        entries.values().removeIf(entry -> !Holding.outlasts(entry, gossip));
        return List.copyOf(entries.values());
    }

    /** Returns whether the next offer is due. */
    boolean isDue() {
        return !entries.isEmpty() && gossip.local().nowNanos() >= offerNanos;
    }

    /** Offers the entries that have waited longest for that. */
    Confirmation offer(Requests requests) {
        Offer offer = new Offer();
        list().stream().limit(OFFERED_MAX).forEach(entry -> {
            entries.remove(entry.key());
            onWritten(entry);
            requests.add(new Confirmation.Task(offer, Single.of(entry)), 1);
        });
        return offer;
    }

    private final class Offer extends Confirmation {
        Offer() {
            super(gossip.local().nowNanos(), Confirmations.TIMEOUT_NANOS);
        }

        @Override
        boolean isNeedless(Single single) {
            return !single.entry().equals(entries.get(single.entry().key()));
        }

        @Override
        boolean givesUp(Task task) {
            return true;
        }

        @Override
        void check() {
            long now = gossip.local().nowNanos();
            if (!over && (unconfirmed == 0 || now >= deadlineNanos)) {
                over = true;
                offerNanos = unconfirmed == 0 ? now : now + RETRY_NANOS;
            }
        }
    }
}
