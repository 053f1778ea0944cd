package io.murmur.sim.engine;

import io.murmur.protocol.wire.DatagramLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The datagrams in flight that one thread has sent, queued by delivery slot and target shard. */
final class Outbox {
    private final ChunkPool pool;
    private final ChunkPool.LocalCache cache;
    private final Plan.Layout layout;
    private final @Nullable Slot[] slots;

    private static final class Slot {
        final SharedHeaders headers;
        final DatagramQueue[] queues;
        boolean used;

        Slot(ChunkPool pool, int shards) {
            headers = new SharedHeaders(pool);
            queues = new DatagramQueue[shards];
            Arrays.setAll(queues, _ -> new DatagramQueue(pool));
        }
    }

    /** A datagram in a checkpoint. */
    @SuppressWarnings("ArrayRecordComponent") // serialised as it is and never compared
    record InFlight(int slot, int receiver, int timeNanos, int sender, int sequence, byte[] bytes) {}

    Outbox(ChunkPool pool, ChunkPool.LocalCache cache, Plan.Layout layout, int slots) {
        this.pool = pool;
        this.cache = cache;
        this.layout = layout;
        this.slots = new Slot[slots];
    }

    /** Queues a datagram of a shard's current agent. */
    void post(Shard from, int slot, int receiver, int timeNanos, Packet datagram) {
        post(
                open(slot),
                receiver,
                timeNanos,
                from.current(),
                from.network().sequence(),
                datagram.bytes,
                datagram.offset,
                datagram.length);
    }

    private void post(
            Slot slot, int receiver, int time, int sender, int sequence, byte[] bytes, int offset, int length) {
        int target = layout.shardOf(receiver);
        DatagramQueue queue = slot.queues[target];
        int at = queue.reserve(cache, DatagramRecord.size(length));
        int header = slot.headers.share(cache, bytes, offset);
        DatagramRecord.writeRoute(queue.slab(), at, receiver - layout.first(target), time, sender, sequence);
        DatagramRecord.writeDatagram(queue.slab(), at, header, bytes, offset, length);
    }

    private Slot open(int index) {
        Slot slot = slots[index];
        if (slot == null) {
            slot = new Slot(pool, layout.shards());
            slots[index] = slot;
        }
        slot.used = true;
        return slot;
    }

    /** Returns a shard's queue in a slot, or null if the slot has no datagrams. */
    @Nullable
    DatagramQueue queue(int index, int target) {
        Slot slot = slots[index];
        return slot == null || !slot.used ? null : slot.queues[target];
    }

    /** Closes a slot, once all shards have emptied their queues. */
    void close(int index) {
        Slot slot = slots[index];
        if (slot != null && slot.used) {
            slot.used = false;
            slot.headers.clear(cache);
        }
    }

    /** Copies all datagrams for a checkpoint. */
    List<InFlight> inFlight() {
        List<InFlight> all = new ArrayList<>();
        for (int slot = 0; slot < slots.length; slot++) {
            for (int target = 0; target < layout.shards(); target++) {
                copy(slot, target, all);
            }
        }
        return all;
    }

    private void copy(int slot, int target, List<InFlight> into) {
        DatagramQueue queue = queue(slot, target);
        if (queue != null) {
            byte[] bytes = new byte[Packet.BYTES_MAX];
            queue.forEach(ticket -> {
                byte[] slab = DatagramQueue.slab(pool, ticket);
                int at = DatagramQueue.at(ticket);
                into.add(new InFlight(
                        slot,
                        layout.first(target) + DatagramQueue.receiver(ticket),
                        DatagramRecord.time(slab, at),
                        DatagramRecord.sender(slab, at),
                        DatagramRecord.sequence(slab, at),
                        Arrays.copyOf(bytes, DatagramRecord.readDatagram(pool, slab, at, bytes))));
            });
        }
    }

    void restore(InFlight saved) {
        int length = saved.bytes.length;
        byte[] bytes = Arrays.copyOf(saved.bytes, Math.max(length, DatagramLayout.HEADER_BYTES));
        post(open(saved.slot), saved.receiver, saved.timeNanos, saved.sender, saved.sequence, bytes, 0, length);
    }
}
