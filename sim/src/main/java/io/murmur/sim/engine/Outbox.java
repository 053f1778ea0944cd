package io.murmur.sim.engine;

import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The datagrams in flight that one thread has sent, queued by delivery slot. */
final class Outbox {
    private final ChunkPool pool;
    private final Plan.Layout layout;
    /** Null for a slot without datagrams. */
    private final @Nullable DatagramQueue[] queues;

    private final ArrayDeque<DatagramQueue> unused = new ArrayDeque<>();

    /** A datagram in a checkpoint. */
    @SuppressWarnings("ArrayRecordComponent") // serialised as it is and never compared
    record InFlight(int slot, int target, int receiver, long order, int sequence, byte[] bytes) {}

    Outbox(ChunkPool pool, Plan.Layout layout, int slots) {
        this.pool = pool;
        this.layout = layout;
        this.queues = new DatagramQueue[slots];
    }

    /** Queues a datagram of a shard's current agent. */
    void post(Shard from, int slot, int receiver, int timeNanos, DatagramWriter datagram) {
        int target = layout.shardOf(receiver);
        open(slot)
                .append(
                        target,
                        receiver - layout.first(target),
                        DatagramQueue.order(timeNanos, from.current()),
                        from.sequence(),
                        datagram.bytes(),
                        datagram.offset(),
                        datagram.length());
    }

    private DatagramQueue open(int slot) {
        DatagramQueue queue = queues[slot];
        if (queue == null) {
            queue = unused.isEmpty() ? new DatagramQueue(pool, layout.shards()) : unused.pop();
            queues[slot] = queue;
        }
        return queue;
    }

    /** Returns the datagrams of a slot, or null if there are none. */
    @Nullable
    DatagramQueue queue(int slot) {
        return queues[slot];
    }

    /** Empties a slot, once all shards have received its datagrams. */
    void clear(int slot) {
        DatagramQueue queue = queues[slot];
        if (queue != null) {
            queues[slot] = null;
            queue.clear();
            unused.push(queue);
        }
    }

    /** Returns the memory that is reserved for tickets. */
    long ticketBytes() {
        return Stream.concat(Arrays.stream(queues).filter(Objects::nonNull), unused.stream())
                .mapToLong(DatagramQueue::ticketBytes)
                .sum();
    }

    /** Copies all datagrams for a checkpoint. */
    List<InFlight> inFlight() {
        List<InFlight> all = new ArrayList<>();
        for (int slot = 0; slot < queues.length; slot++) {
            DatagramQueue queue = queues[slot];
            for (int target = 0; queue != null && target < layout.shards(); target++) {
                for (int i = 0; i < queue.count(target); i++) {
                    all.add(copy(slot, target, queue.tickets(target)[i]));
                }
            }
        }
        return all;
    }

    private InFlight copy(int slot, int target, long ticket) {
        byte[] slab = pool.slab(DatagramQueue.address(ticket));
        int at = ChunkPool.offset(DatagramQueue.address(ticket));
        int from = at + DatagramQueue.HEADER_BYTES;
        return new InFlight(
                slot,
                target,
                DatagramQueue.receiver(ticket),
                DatagramQueue.i64(slab, at),
                DatagramQueue.sequence(slab, at),
                Arrays.copyOfRange(slab, from, from + DatagramQueue.length(ticket)));
    }

    void restore(InFlight saved) {
        open(saved.slot)
                .append(saved.target, saved.receiver, saved.order, saved.sequence, saved.bytes, 0, saved.bytes.length);
    }
}
