package io.murmur.protocol.testing;

import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.SendBudget;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The simulated network of a small swarm, with latency, loss, duplication and partitions. */
public final class Network {
    private static final long MICRO = 1_000;

    private final SeededRandom random;
    private long latencyNanosMin = 200 * MICRO;
    private long latencyNanosMax = 600 * MICRO;
    private double loss;
    private double duplication;
    private @Nullable Link open;
    private @Nullable Lossy lossy;
    private long bytesPerSecond;
    private long queueNanosMax;

    /** When each agent's uplink has sent all that is queued. */
    private final Map<Integer, Long> idleNanos = new HashMap<>();

    /** Decides whether datagrams from one agent reach another. */
    @FunctionalInterface
    public interface Link {
        boolean carries(int from, int to);
    }

    /** Gives the loss rate from one agent to another. */
    @FunctionalInterface
    public interface Lossy {
        double loss(int from, int to);
    }

    Network(long seed) {
        random = new SeededRandom(seed);
    }

    public Network latency(long nanosMin, long nanosMax) {
        latencyNanosMin = nanosMin;
        latencyNanosMax = nanosMax;
        return this;
    }

    /** Drops this fraction of all datagrams. */
    public Network loss(double share) {
        loss = share;
        return this;
    }

    /** Duplicates this fraction of all datagrams. */
    public Network duplication(double share) {
        duplication = share;
        return this;
    }

    /** Sets a loss rate per link. The higher of this and the global rate applies. */
    public Network lossy(Lossy shares) {
        lossy = shares;
        return this;
    }

    /** Limits the rate at which each agent sends. A datagram that would wait for longer than the queue is dropped. */
    public Network bandwidth(long bitsPerSecond, long queueNanos) {
        bytesPerSecond = bitsPerSecond / Byte.SIZE;
        queueNanosMax = queueNanos;
        return this;
    }

    /** Returns how long a datagram that an agent sends now would wait for its uplink. */
    public long queueNanos(int from, long nowNanos) {
        return Math.max(0, idleNanos.getOrDefault(from, 0L) - nowNanos);
    }

    /** Queues a datagram. Returns how long it takes to leave, or a negative number if it is dropped. */
    long enqueue(int from, int length, long nowNanos) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        long nanos = queueNanos(from, nowNanos) + (length + SendBudget.OVERHEAD_BYTES) * Swarm.SECOND / bytesPerSecond;
        if (nanos > queueNanosMax) {
            return -1;
        }
        idleNanos.put(from, nowNanos + nanos);
        return nanos;
    }

    /** Cuts all links except these. */
    public Network only(Link links) {
        open = links;
        return this;
    }

    /** Removes all partitions, loss and duplication. */
    public Network heal() {
        open = null;
        lossy = null;
        loss = 0;
        duplication = 0;
        return this;
    }

    /** Returns whether to duplicate a datagram. Each copy is lost or delayed independently. */
    boolean duplicates() {
        return duplication > 0 && random.nextDouble() < duplication;
    }

    /** Returns a datagram's latency, or a negative number if it is lost. */
    long latency(int from, int to) {
        double draw = random.nextDouble();
        double share = random.nextDouble();
        boolean lost = draw < loss || (lossy != null && draw < lossy.loss(from, to));
        if (lost || (open != null && !open.carries(from, to))) {
            return -1;
        }
        return latencyNanosMin + (long) (share * (latencyNanosMax - latencyNanosMin));
    }
}
