package io.murmur.sim.engine;

import java.util.ArrayDeque;

/** An agent's event loop on a {@link Machine}. It alternates between a batch of datagrams and the due timers. */
final class AgentThread {
    /** The datagrams that a real agent reads before it runs its timers. */
    private static final int READS_MAX = 256;

    /** What a datagram occupies in a receive buffer besides its bytes, roughly as on Linux. */
    private static final int OVERHEAD_BYTES = 384;

    final int local;
    /** Whether it has a core or waits for one. */
    boolean awake;
    /** Whether it has run since it woke. */
    boolean warm;
    /** The CPU time that counts towards its fair share; on shared loops, its place in the queue. */
    long virtualNanos;
    /** When it releases its core. */
    long busyUntilNanos;

    private final ArrayDeque<WaitingInput.Timer> timers = new ArrayDeque<>(4);
    private final ArrayDeque<WaitingInput.Datagram> datagrams = new ArrayDeque<>(4);
    private long bufferedBytes;
    private int readsLeft;
    private int timersLeft;

    AgentThread(int local) {
        this.local = local;
    }

    /** Queues an input. Returns false if it is a datagram that does not fit into the receive buffer. */
    boolean offer(WaitingInput input, int bufferBytes) {
        switch (input) {
            case WaitingInput.Timer timer -> timers.add(timer);
            case WaitingInput.Datagram datagram -> {
                if (bufferedBytes + size(datagram) > bufferBytes) {
                    return false;
                }
                bufferedBytes += size(datagram);
                datagrams.add(datagram);
            }
        }
        return true;
    }

    boolean hasInput() {
        return !timers.isEmpty() || !datagrams.isEmpty();
    }

    /** Returns whether it has handled its batch of datagrams and timers. */
    boolean isTurnOver() {
        return readsLeft == 0 && timersLeft == 0;
    }

    /** Removes the next input, which must exist. */
    WaitingInput take() {
        if (isTurnOver()) {
            readsLeft = Math.min(READS_MAX, datagrams.size());
            timersLeft = timers.size();
        }
        if (readsLeft == 0) {
            timersLeft--;
            return timers.remove();
        }
        readsLeft--;
        WaitingInput.Datagram datagram = datagrams.remove();
        bufferedBytes -= size(datagram);
        return datagram;
    }

    void clear() {
        timers.clear();
        datagrams.clear();
        bufferedBytes = 0;
        readsLeft = 0;
        timersLeft = 0;
    }

    private static int size(WaitingInput.Datagram datagram) {
        return datagram.bytes().length() + OVERHEAD_BYTES;
    }
}
