package io.murmur.protocol.gossip;

import static io.murmur.protocol.gossip.CopyMessage.PAGE;

import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SendLimiter;
import io.murmur.protocol.state.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Serves a snapshot of the state to new agents, by owner and version, so that the entries of a seal travel as one run.
 * It is sorted by a merge sort, of which each request does one slice. No input therefore takes longer in a larger state.
 */
final class CopySource {
    /** The most entries that one request sorts or merges. */
    static final int SLICE = 8_192;

    private static final int RESPONSE_BYTES_MAX = 48 * 1_024;

    /** A copy leaves 1/n of the send limit to new writes. */
    private static final int SPARE_DIVISOR = 8;

    private static final long UNUSED_NANOS = 5_000_000_000L;

    /** A snapshot retains the entries that have been overwritten since. */
    private static final long LIFETIME_NANOS = 120_000_000_000L;

    private static final Comparator<Entry> ORDER =
            Comparator.comparingLong(Entry::owner).thenComparingLong(Entry::version);

    private final AgentContext local;
    private final int total;
    private final Iterator<Entry> unsorted;
    private final PriorityQueue<ArrayDeque<Entry>> slices =
            new PriorityQueue<>(Comparator.comparing(ArrayDeque::getFirst, ORDER));
    private final List<Entry> sorted = new ArrayList<>();
    private final long createdNanos;
    private long usedNanos;

    CopySource(AgentContext local) {
        this.local = local;
        this.total = local.gossipedState().size();
        this.unsorted = local.gossipedState().trie().iterator();
        this.createdNanos = local.nowNanos();
    }

    boolean hasExpired() {
        return local.nowNanos() - usedNanos > UNUSED_NANOS || local.nowNanos() - createdNanos > LIFETIME_NANOS;
    }

    /** @param push sends an entry with its expiry record */
    void serve(int from, Reply reply, Consumer<Entry> push) {
        usedNanos = local.nowNanos();
        int end = (int) Math.min(total, (from / PAGE + 1L) * PAGE);
        sortTowards(end);
        int at = from;
        for (int bytes = 0; at < Math.min(end, sorted.size()) && bytes < RESPONSE_BYTES_MAX && hasBudget(); at++) {
            Entry entry = sorted.get(at);
            if (isCurrent(entry) && !travelsWithItsEntry(entry)) {
                push.accept(entry);
                bytes += entry.unsealedLength();
            }
        }
        reply.add(new CopyMessage.Response(from, at, total).wrap());
    }

    private void sortTowards(int end) {
        if (unsorted.hasNext()) {
            List<Entry> slice = new ArrayList<>();
            while (slice.size() < SLICE && unsorted.hasNext()) {
                slice.add(unsorted.next());
            }
            slice.sort(ORDER);
            slices.add(new ArrayDeque<>(slice));
        }
        for (int merged = 0; !unsorted.hasNext() && sorted.size() < end && merged < SLICE; merged++) {
            ArrayDeque<Entry> first = slices.remove();
            sorted.add(first.removeFirst());
            if (!first.isEmpty()) {
                slices.add(first);
            }
        }
    }

    private boolean isCurrent(Entry entry) {
        return entry.equals(local.gossipedState().get(entry.key()));
    }

    private boolean travelsWithItsEntry(Entry record) {
        Entry entry = ExpiryRecord.is(record) ? local.gossipedState().get(ExpiryRecord.position(record)) : null;
        return entry != null && record.equals(local.expiryRecord(entry));
    }

    private boolean hasBudget() {
        SendLimiter limiter = local.limiter();
        int spare = Math.max(1, limiter.budget().payloadCapacity() / SPARE_DIVISOR);
        return Math.min(limiter.payloadsAvailable(), limiter.available()) > spare;
    }
}
