package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.wire.SpreadCodec;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.gossip.Fragments;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.ExpiryMark;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The multicast's send queue. Batches for the highest level go first, within the budget, and entries with the same
 * target and job share a datagram. A job is retransmitted until acknowledged, first to the same agent and then to other
 * nodes of its group. Timeouts back off exponentially, so that a slow agent does not attract more load.
 *
 * <p>While updates stream, a batch lingers until it is full, or for a quarter of an interval (Nagle's algorithm).
 */
final class MulticastQueue {
    /** The queue holds this many batches, or the budget of {@link #WAITING_INTERVALS} intervals if that is more. */
    private static final int WAITING_MAX = 1_024;

    private static final int WAITING_INTERVALS = 8;
    /** A batch lingers for at most 1/n of an interval. */
    private static final int LINGER_DIVISOR = 4;
    /** The maximum number of peers with deferred acknowledgements. */
    private static final int DEFERRED_PEERS_MAX = 256;
    /** The maximum number of deferred acknowledgements per peer, which fit into one datagram. */
    private static final int DEFERRED_ACKS_MAX = 100;

    private final AgentContext local;
    private final SpreadSettings settings;
    private final Budget budget;
    private final UpdateRate rate;
    /** The batches that wait for more entries, oldest first. */
    private final LinkedHashSet<OutgoingBatch> lingering = new LinkedHashSet<>();

    private final PriorityQueue<OutgoingBatch> waiting = new PriorityQueue<>();
    /** How many queued batches are relayed to subtrees. */
    private int relayed;

    private final Map<OutgoingBatch.Target, OutgoingBatch> open = new HashMap<>();
    /** Unacknowledged jobs, indexed by backoff exponent. Each map is ordered by send time. */
    private final List<LinkedHashMap<Integer, OutgoingBatch>> unacknowledged;

    private final LinkedHashMap<Address, List<Bytes>> deferredAcks = new LinkedHashMap<>();
    private int number;
    private long sequence;
    private boolean behind;

    /**
     * Starts empty.
     *
     * @param numbered the sequence number of the last job that this agent sent
     */
    MulticastQueue(AgentContext local, SpreadSettings settings, Budget budget, UpdateRate rate, int numbered) {
        this.number = numbered;
        this.local = local;
        this.settings = settings;
        this.budget = budget;
        this.rate = rate;
        this.unacknowledged = IntStream.range(0, settings.attemptsMax())
                .mapToObj(attempt -> new LinkedHashMap<Integer, OutgoingBatch>())
                .toList();
    }

    /** Returns whether there is nothing to send and no acknowledgement is outstanding. */
    boolean isIdle() {
        return waiting.isEmpty()
                && lingering.isEmpty()
                && deferredAcks.isEmpty()
                && unacknowledged.stream().allMatch(Map::isEmpty);
    }

    int lastNumber() {
        return number;
    }

    /** Returns whether so many batches wait for the budget that writes should be rejected. */
    boolean isCongested() {
        return waiting.size() >= Math.max(settings.waitingMax(), payloadCapacity());
    }

    private int capacity() {
        return Math.max(WAITING_MAX, WAITING_INTERVALS * payloadCapacity());
    }

    private int payloadCapacity() {
        return local.limiter().budget().payloadCapacity();
    }

    /** Returns whether the last flush left batches queued. */
    boolean isBehind() {
        return behind;
    }

    /** Adds an entry to a batch for the target. An urgent one travels alone, and first. */
    void add(OutgoingBatch.Target target, OutgoingBatch.Load load) {
        if (Reserve.isUrgent(load.entry()) && waiting.size() < 2 * capacity()) {
            OutgoingBatch urgent = OutgoingBatch.urgent(target, ++sequence);
            urgent.add(load);
            enqueue(urgent);
            updateBudget();
            return;
        }
        OutgoingBatch batch = open.get(target);
        if (batch == null || !batch.add(load)) {
            if (batch != null) {
                release(batch);
            }
            batch = start(target, load);
        }
        if (batch != null && batch.isFull()) {
            release(batch);
        }
    }

    /** Starts a batch, or returns null if the queue is full. */
    private @Nullable OutgoingBatch start(OutgoingBatch.Target target, OutgoingBatch.Load load) {
        if (waiting.size() + lingering.size() >= capacity()) {
            local.observe(new SpreadEvent.Abandoned(target.to().id(), 1, load.entry()));
            return null;
        }
        OutgoingBatch batch = new OutgoingBatch(target, ++sequence);
        batch.add(load);
        open.put(target, batch);
        if (rate.isStreaming()) {
            batch.lingersUntilNanos =
                    local.nowNanos() + local.limiter().budget().intervalNanos() / LINGER_DIVISOR;
            lingering.add(batch);
        } else {
            enqueue(batch);
            updateBudget();
        }
        return batch;
    }

    /** Queues a batch for sending, if it is lingering. */
    private void release(OutgoingBatch batch) {
        if (lingering.remove(batch)) {
            enqueue(batch);
            updateBudget();
        }
    }

    /**
     * Acknowledges a job, in the current reply if the budget allows. Otherwise the acknowledgement is deferred and
     * batched with others for the same peer. If too many are deferred it is dropped, and the peer retransmits.
     */
    void acknowledge(SpreadMessage.CarryAck ack, Reply reply) {
        Bytes body = SpreadCodec.write(ack);
        if (budget.mayRespond()) {
            reply.add(new Message.Extension(body));
        } else if (deferredAcks.size() < DEFERRED_PEERS_MAX || deferredAcks.containsKey(reply.to())) {
            List<Bytes> acks = deferredAcks.computeIfAbsent(reply.to(), _ -> new ArrayList<>(1));
            if (acks.size() < DEFERRED_ACKS_MAX) {
                acks.add(body);
            }
        }
    }

    /** Sends as much as the budget allows. */
    void send() {
        long now = local.nowNanos();
        sendDeferredAcks();
        requeueTimedOut(now);
        while (!lingering.isEmpty() && lingering.getFirst().lingersUntilNanos <= now) {
            enqueue(lingering.removeFirst());
        }
        while (maySend(waiting.peek())) {
            OutgoingBatch batch = waiting.remove();
            relayed -= batch.coversOtherGroups() ? 1 : 0;
            open.remove(batch.target, batch);
            send(batch, now);
        }
        behind = !waiting.isEmpty();
        updateBudget();
    }

    private boolean maySend(@Nullable OutgoingBatch first) {
        return first != null && budget.payloads(first.coversOtherGroups()) > 0;
    }

    private void enqueue(OutgoingBatch batch) {
        waiting.add(batch);
        relayed += batch.coversOtherGroups() ? 1 : 0;
    }

    private void updateBudget() {
        budget.waiting(waiting.size(), relayed);
    }

    /** Sends the deferred acknowledgements. */
    private void sendDeferredAcks() {
        for (Iterator<Map.Entry<Address, List<Bytes>>> all =
                        deferredAcks.entrySet().iterator();
                all.hasNext() && budget.mayRespond(); ) {
            Map.Entry<Address, List<Bytes>> each = all.next();
            all.remove();
            DatagramWriter datagram = local.open(each.getKey());
            each.getValue().forEach(datagram::extension);
            local.send(each.getKey(), datagram);
        }
    }

    /** Sends one attempt. A job's number is unpredictable, so that no other agent can stop its retransmission. */
    private void send(OutgoingBatch batch, long now) {
        Contact to = batch.target.at(batch.attempts);
        DatagramWriter datagram = local.open(to.address());
        SpreadMessage.Carry carry = batch.target.carry();
        if (carry != null) {
            batch.number = batch.attempts == 0 ? (int) local.host().nonce(++number) : batch.number;
            datagram.extension(SpreadCodec.write(
                    new SpreadMessage.Carry(batch.number, carry.job(), carry.copy(), carry.copies())));
        }
        for (OutgoingBatch.Load load : batch.loads()) {
            Entry entry = load.entry();
            if (mayBeDeleted(entry)) {
                continue;
            }
            if (carry == null && !OutgoingBatch.fits(entry)) {
                // an offer would only trigger another request that exceeds the budget
                if (load.expiryRecord() == null || datagram.write(ExpiryMark.of(entry))) {
                    datagram.write(Fragments.first(entry, load.context()));
                }
            } else if (!OutgoingBatch.fits(entry)
                    || !datagram.push(load.hops() + 1, entry, load.expiryRecord(), load.context())) {
                datagram.offer(entry.key().prefix(), entry.version(), entry.owner());
            }
        }
        batch.attempts++;
        batch.sentNanos = now;
        if (carry != null) {
            unacknowledged.get(batch.doublings()).put(batch.number, batch);
        }
        local.send(to.address(), datagram);
    }

    /** A batch can outlast a pause. Under the new watermark, peers would accept a value whose tombstone is gone. */
    private boolean mayBeDeleted(Entry entry) {
        return entry.version() <= local.gossipedState().watermark()
                && !entry.equals(local.gossipedState().get(entry.key()));
    }

    /** Requeues jobs that have timed out, ahead of newer batches. */
    private void requeueTimedOut(long now) {
        for (LinkedHashMap<Integer, OutgoingBatch> sameBackoff : unacknowledged) {
            requeueTimedOut(sameBackoff.values().iterator(), now);
        }
    }

    private void requeueTimedOut(Iterator<OutgoingBatch> oldestFirst, long now) {
        while (oldestFirst.hasNext()) {
            OutgoingBatch batch = oldestFirst.next();
            if (now < dueNanos(batch)) {
                return; // the others were sent later
            }
            oldestFirst.remove();
            if (batch.attempts < settings.attemptsMax()) {
                enqueue(batch);
            } else {
                local.observe(new SpreadEvent.Abandoned(
                        batch.target.to().id(), batch.loads().size(), batch.tracedEntry()));
            }
        }
    }

    private long dueNanos(OutgoingBatch batch) {
        return batch.sentNanos + (local.timeoutNanos(settings.resendNanos()) << batch.doublings());
    }

    /**
     * Handles an acknowledgement. It may come from the recipient of any attempt, and may arrive while the job is queued for retransmission.
     */
    void onAck(int acked, long from) {
        boolean awaited = false;
        for (LinkedHashMap<Integer, OutgoingBatch> sameBackoff : unacknowledged) {
            OutgoingBatch batch = sameBackoff.get(acked);
            awaited |= batch != null && batch.wasSentTo(from) && sameBackoff.remove(acked, batch);
        }
        if (!awaited && waiting.removeIf(batch -> batch.number == acked && batch.wasSentTo(from))) {
            relayed = (int)
                    waiting.stream().filter(OutgoingBatch::coversOtherGroups).count();
            updateBudget();
        }
    }

    /** Returns the time until there is work, or {@link Long#MAX_VALUE} for never. */
    long delayNanos() {
        if (maySend(waiting.peek()) || (!deferredAcks.isEmpty() && budget.mayRespond())) {
            return 0;
        }
        if (!waiting.isEmpty() || !deferredAcks.isEmpty()) {
            return budget.restNanos();
        }
        long delay = lingering.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(0, lingering.getFirst().lingersUntilNanos - local.nowNanos());
        for (LinkedHashMap<Integer, OutgoingBatch> sameBackoff : unacknowledged) {
            if (!sameBackoff.isEmpty()) {
                long due = dueNanos(sameBackoff.firstEntry().getValue());
                delay = Math.min(delay, Math.max(0, due - local.nowNanos()));
            }
        }
        return delay;
    }
}
