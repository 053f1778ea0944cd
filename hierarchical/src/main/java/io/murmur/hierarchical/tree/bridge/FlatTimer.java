package io.murmur.hierarchical.tree.bridge;

import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;

/**
 * A timer of a {@link FlatMembership}. The agent's own SWIM would take it for one of its own, so it travels as the turn
 * of a {@link TimerKinds#BRIDGE} timer.
 *
 * @param kind SWIM's kind of {@link Timer}, in 4 bits
 * @param generation the instance that set it, in 12 bits. Timers cannot be cancelled, so they outlive their instance
 * @param turn SWIM's turn, of which the low 40 bits are kept
 */
record FlatTimer(int kind, int generation, long turn) {
    private static final int TURN_BITS = 40;
    private static final int GENERATION_BITS = 12;
    private static final int KIND_BITS = 4;
    private static final long TURN_MASK = (1L << TURN_BITS) - 1;

    static final int GENERATIONS = 1 << GENERATION_BITS;

    /** Unpacks the turn of a timer that has fired. */
    static FlatTimer of(long bridgeTurn) {
        int head = (int) (bridgeTurn >>> TURN_BITS);
        return new FlatTimer(head >>> GENERATION_BITS, head % GENERATIONS, bridgeTurn & TURN_MASK);
    }

    long token() {
        assert kind < (1 << KIND_BITS) : "the timer would fire as another kind";
        long head = ((long) kind << GENERATION_BITS) | generation;
        return Timer.token(TimerKinds.BRIDGE, (head << TURN_BITS) | (turn & TURN_MASK));
    }
}
