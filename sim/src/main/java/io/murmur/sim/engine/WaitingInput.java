package io.murmur.sim.engine;

import io.murmur.protocol.wire.Bytes;

/** An input that its agent cannot handle yet, because it is paused or waits for a core. */
sealed interface WaitingInput {
    /** Returns when the timer was due, or the datagram arrived. */
    long sinceNanos();

    /** A timer. It runs only for its {@linkplain EventLoop#timerOwner owner}. */
    record Timer(long sinceNanos, int owner, long token) implements WaitingInput {}

    /** A datagram. {@code sentMillis} is the sender's wall-clock time. */
    record Datagram(long sinceNanos, int sender, long sentMillis, Bytes bytes) implements WaitingInput {}
}
