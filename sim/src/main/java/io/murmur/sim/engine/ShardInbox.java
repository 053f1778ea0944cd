package io.murmur.sim.engine;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * The datagrams that a shard receives in one step, ordered by receiver, time, sender and sequence number, whichever
 * threads sent them. Only their {@linkplain DatagramQueue#forEach tickets} are sorted, in per-thread scratch space.
 */
final class ShardInbox {
    /** With fewer datagrams than one for this many agents, comparing them is cheaper than counting for each agent. */
    static final int SPARSE_AGENTS = 32;

    private final ChunkPool pool;
    private long[] tickets = new long[1_024];
    private long[] scratch = new long[0];
    private int[] starts = new int[0];
    private int size;
    private final LongConsumer add = this::add;
    private final byte[] datagram = new byte[Packet.BYTES_MAX];

    @SuppressWarnings("UnusedVariable") // stops the JIT from eliminating the reads
    private int blackhole;

    ShardInbox(ChunkPool pool) {
        this.pool = pool;
    }

    /** Replaces the contents with a shard's datagrams of a slot, grouped by receiver. */
    void gather(Worker[] senders, int slot, int shard, int agents) {
        size = 0;
        for (Worker sender : senders) {
            DatagramQueue queue = sender.outbox.queue(slot, shard);
            if (queue != null) {
                blackhole += queue.prefetch();
                queue.forEach(add);
            }
        }
        if (size < agents / SPARSE_AGENTS) {
            Arrays.sort(tickets, 0, size);
        } else if (size > 1) {
            sortByCounting(agents);
        }
    }

    private void add(long ticket) {
        tickets = size < tickets.length ? tickets : Arrays.copyOf(tickets, 2 * size);
        tickets[size++] = ticket;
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
        long order = DatagramRecord.order(slab(ticket), DatagramQueue.at(ticket));
        long otherOrder = DatagramRecord.order(slab(other), DatagramQueue.at(other));
        return order != otherOrder ? order > otherOrder : (short) (sequence(ticket) - sequence(other)) > 0;
    }

    private int sequence(long ticket) {
        return DatagramRecord.sequence(slab(ticket), DatagramQueue.at(ticket));
    }

    private byte[] slab(long ticket) {
        return DatagramQueue.slab(pool, ticket);
    }

    /** Copies a datagram to the start of {@link #datagram}, and returns its length. */
    int read(int index) {
        return DatagramRecord.readDatagram(pool, slab(tickets[index]), DatagramQueue.at(tickets[index]), datagram);
    }

    byte[] datagram() {
        return datagram;
    }

    int sender(int index) {
        return DatagramRecord.sender(slab(tickets[index]), DatagramQueue.at(tickets[index]));
    }

    /** Returns a datagram's time, in nanoseconds from the start of the step. */
    int time(int index) {
        return DatagramRecord.time(slab(tickets[index]), DatagramQueue.at(tickets[index]));
    }

    /** Touches a range of datagrams to load them into the CPU cache. The result is meaningless. */
    int prefetch(int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            byte[] slab = slab(tickets[i]);
            int at = DatagramQueue.at(tickets[i]);
            sum += slab[at] + slab[at + DatagramRecord.BYTES_MIN - 1];
        }
        return sum;
    }
}
