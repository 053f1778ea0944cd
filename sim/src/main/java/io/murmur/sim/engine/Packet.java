package io.murmur.sim.engine;

/** The bytes that an agent is passing to the network. Each shard reuses one instance. */
final class Packet {
    byte[] bytes = {};
    int offset;
    int length;
    /** Whether it takes a round in lock-step. What a relay forwards has taken one already. */
    boolean hasUpdates;

    Packet of(byte[] content, int start, int count, boolean updates) {
        bytes = content;
        offset = start;
        length = count;
        hasUpdates = updates;
        return this;
    }
}
