package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;

/** The datagrams that wait for a pair key, by address. The oldest are dropped first. */
final class Backlog {
    static final int PER_ADDRESS_MAX = 64;
    /** The limit on addresses and datagrams together: about 2.5 MB. */
    static final int SIZE_MAX = 2_048;

    static final long TIMEOUT_NANOS = 2_000_000_000L;
    /** The minimum interval between hellos to one address. The kernel's own retries repeat a lost one. */
    static final long HELLO_INTERVAL_NANOS = 100_000_000;

    private final LinkedHashMap<Address, Waiting> waiting = new LinkedHashMap<>();
    private final IntConsumer overflowed;
    private int size;

    record Datagram(Endpoint to, Bytes bytes, long nanos) {}

    private static final class Waiting {
        final ArrayDeque<Datagram> datagrams = new ArrayDeque<>(2);
        long helloNanos;
    }

    /** Creates a backlog that reports the length of each datagram that it has no room for. */
    Backlog(IntConsumer overflowed) {
        this.overflowed = overflowed;
    }

    /** Records that the agent needs a pair key for an address. Returns whether a hello is due. */
    boolean await(Address to, long nowNanos) {
        Waiting entry = waiting.get(to);
        if (entry != null && nowNanos - entry.helloNanos < HELLO_INTERVAL_NANOS) {
            return false;
        }
        if (entry == null) {
            entry = new Waiting();
            size++;
        }
        entry.helloNanos = nowNanos;
        waiting.putLast(to, entry);
        trim(nowNanos);
        return true;
    }

    /** Queues a datagram. Returns whether a hello is due. */
    boolean add(Endpoint destination, Bytes datagram, long nowNanos) {
        Address to = destination.address();
        boolean due = await(to, nowNanos);
        ArrayDeque<Datagram> datagrams = Objects.requireNonNull(waiting.get(to)).datagrams;
        while (!datagrams.isEmpty()
                && (datagrams.size() >= PER_ADDRESS_MAX || isExpired(datagrams.getFirst().nanos, nowNanos))) {
            drop(datagrams.removeFirst(), nowNanos);
        }
        datagrams.add(new Datagram(destination, datagram, nowNanos));
        size++;
        trim(nowNanos);
        return due;
    }

    boolean awaits(Address to) {
        return waiting.containsKey(to);
    }

    /** Removes an address, and returns its datagrams that have not expired. */
    List<Datagram> take(Address to, long nowNanos) {
        Waiting entry = waiting.remove(to);
        if (entry == null) {
            return List.of();
        }
        size -= 1 + entry.datagrams.size();
        return entry.datagrams.stream()
                .filter(datagram -> !isExpired(datagram.nanos, nowNanos))
                .toList();
    }

    int size() {
        return size;
    }

    private void trim(long nowNanos) {
        while (size > SIZE_MAX || isExpired(waiting.firstEntry().getValue().helloNanos, nowNanos)) {
            size--;
            waiting.pollFirstEntry().getValue().datagrams.forEach(datagram -> drop(datagram, nowNanos));
        }
    }

    /** An expired datagram is like one sent to a dead agent, so only an overflow is reported. */
    private void drop(Datagram datagram, long nowNanos) {
        size--;
        if (!isExpired(datagram.nanos, nowNanos)) {
            overflowed.accept(datagram.bytes.length());
        }
    }

    private static boolean isExpired(long sinceNanos, long nowNanos) {
        return nowNanos - sinceNanos > TIMEOUT_NANOS;
    }
}
