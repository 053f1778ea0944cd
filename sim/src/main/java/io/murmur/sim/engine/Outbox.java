package io.murmur.sim.engine;

import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.engine.ShardSnapshot.QueueContents;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The datagrams in flight from one shard's agents, queued by delivery slot and target shard. */
final class Outbox {
    private final Plan.Layout layout;
    private final @Nullable DatagramQueue[][] queues;

    Outbox(Plan.Layout layout, int slots) {
        this.layout = layout;
        this.queues = new DatagramQueue[slots][layout.shards()];
    }

    /** Queues a datagram of a shard's current agent for the receiver's shard. */
    static void post(Shard from, int slot, int receiver, int timeNanos, DatagramWriter datagram) {
        Outbox outbox = from.outbox();
        int target = outbox.layout.shardOf(receiver);
        DatagramQueue queue = outbox.queues[slot][target];
        if (queue == null) {
            queue = new DatagramQueue(from.worker().pool);
            outbox.queues[slot][target] = queue;
        }
        int local = receiver - outbox.layout.first(target);
        queue.append(
                from.worker().cache,
                local,
                from.current(),
                timeNanos,
                datagram.bytes(),
                datagram.offset(),
                datagram.length());
    }

    /** Collects the datagrams that all shards have queued for one in a slot. Returns false if there are none. */
    static boolean gather(Shard[] shards, int slot, Shard target) {
        ShardInbox inbox = target.worker().inbox;
        for (Shard source : shards) {
            DatagramQueue queue = source.outbox().queues[slot][target.index()];
            if (queue != null && !queue.isEmpty()) {
                inbox.gather(queue);
            }
        }
        return inbox.size() > 0;
    }

    /** Returns the contents of all non-empty queues. */
    List<QueueContents> inFlight() {
        List<QueueContents> mail = new ArrayList<>();
        for (int slot = 0; slot < queues.length; slot++) {
            for (int target = 0; target < queues[slot].length; target++) {
                DatagramQueue queue = queues[slot][target];
                if (queue != null && !queue.isEmpty()) {
                    mail.add(queue.contents(slot, target));
                }
            }
        }
        return mail;
    }

    void restore(List<QueueContents> inFlight, Worker worker) {
        for (QueueContents contents : inFlight) {
            queues[contents.slot()][contents.target()] = new DatagramQueue(worker.pool, worker.cache, contents);
        }
    }
}
