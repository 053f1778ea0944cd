package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * The datagrams that a shard receives in one step, ordered by receiver, time, sender and sequence number, whichever
 * threads sent them. Only their {@linkplain DatagramQueue tickets} are sorted, in per-thread scratch space.
 */
final class ShardInbox {
    /** With fewer datagrams than one for this many agents, comparing them is cheaper than counting for each agent. */
    static final int SPARSE_AGENTS = 32;

    private final ChunkPool pool;
    private long[] tickets = new long[1_024];
    private long[] scratch = new long[0];
    private int[] starts = new int[0];
    private int size;

    ShardInbox(ChunkPool pool) {
        this.pool = pool;
    }

    /** Replaces the contents with a shard's datagrams of a slot, grouped by receiver. */
    void gather(Worker[] senders, int slot, Shard target) {
        size = 0;
        for (Worker sender : senders) {
            DatagramQueue queue = sender.outbox.queue(slot);
            int count = queue == null ? 0 : queue.count(target.index());
            if (queue != null && count > 0) {
                if (tickets.length < size + count) {
                    tickets = Arrays.copyOf(tickets, 2 * (size + count));
                }
                System.arraycopy(queue.tickets(target.index()), 0, tickets, size, count);
                size += count;
            }
        }
        if (size < target.count() / SPARSE_AGENTS) {
            Arrays.sort(tickets, 0, size);
        } else if (size > 1) {
            sortByCounting(target.count());
        }
    }

    private void sortByCounting(int agents) {
        starts = starts.length > agents ? starts : new int[agents + 1];
        long[] sorted = scratch.length >= size ? scratch : new long[tickets.length];
        Arrays.fill(starts, 0, agents + 1, 0);
        for (int i = 0; i < size; i++) {
            starts[DatagramQueue.receiver(tickets[i]) + 1]++;
        }
        for (int i = 0; i < agents; i++) {
            starts[i + 1] += starts[i];
        }
        for (int i = 0; i < size; i++) {
            sorted[starts[DatagramQueue.receiver(tickets[i])]++] = tickets[i];
        }
        scratch = tickets;
        tickets = sorted;
    }

    int size() {
        return size;
    }

    /** Returns a datagram's receiver, or {@link Integer#MAX_VALUE} after the last datagram. */
    int receiver(int index) {
        return index < size ? DatagramQueue.receiver(tickets[index]) : Integer.MAX_VALUE;
    }

    /** Sorts the datagrams of one agent, which start at {@code first} if there are any. Returns where they end. */
    int open(int first, int local) {
        int end = first;
        for (; receiver(end) == local; end++) {
            long moving = tickets[end];
            int at = end;
            while (at > first && isAfter(tickets[at - 1], moving)) {
                tickets[at] = tickets[--at];
            }
            tickets[at] = moving;
        }
        return end;
    }

    private boolean isAfter(long ticket, long other) {
        long order = DatagramQueue.i64(slabOf(ticket), recordAt(ticket));
        long otherOrder = DatagramQueue.i64(slabOf(other), recordAt(other));
        return order != otherOrder ? order > otherOrder : sequence(ticket) > sequence(other);
    }

    private int sequence(long ticket) {
        return DatagramQueue.sequence(slabOf(ticket), recordAt(ticket));
    }

    private byte[] slabOf(long ticket) {
        return pool.slab(DatagramQueue.address(ticket));
    }

    private static int recordAt(long ticket) {
        return ChunkPool.offset(DatagramQueue.address(ticket));
    }

    /** Returns the array that contains a datagram. */
    byte[] bytes(int index) {
        return slabOf(tickets[index]);
    }

    int offset(int index) {
        return recordAt(tickets[index]) + DatagramQueue.HEADER_BYTES;
    }

    int length(int index) {
        return DatagramQueue.length(tickets[index]);
    }

    int sender(int index) {
        return DatagramQueue.sender(DatagramQueue.i64(bytes(index), recordAt(tickets[index])));
    }

    /** Returns a datagram's time, in nanoseconds from the start of the step. */
    int time(int index) {
        return DatagramQueue.time(DatagramQueue.i64(bytes(index), recordAt(tickets[index])));
    }

    /** Touches a range of datagrams to load them into the CPU cache. The result is meaningless. */
    int prefetch(int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            byte[] slab = bytes(i);
            int first = recordAt(tickets[i]);
            int last = offset(i) + length(i) - 1;
            sum += slab[first] + slab[(first + last) >>> 1] + slab[last];
        }
        return sum;
    }
}
