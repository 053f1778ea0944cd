package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.sim.network.PairKeys;

/** A shard's counters, and a fingerprint of its inputs that does not depend on processing order. */
final class ShardCounters {
    final long[] events = new long[EventKind.COUNT];
    /** The datagrams sent, by the family of their first message; 0 for gossip and membership. */
    final long[] families = new long[1 << Byte.SIZE];

    long received;
    long timers;
    long commands;
    long sent;
    long bytesSent;
    /** Datagrams that carry, offer or request entries. */
    long entryDatagrams;

    long lost;
    long lies;
    long greetings;
    long greetingBytes;

    private long fingerprint;

    void datagram(int receiver, int sender, byte[] bytes, int offset, int length) {
        received++;
        long content = length;
        if (length >= DatagramLayout.ROOT_AT + Long.BYTES) {
            content ^= word(bytes, offset + DatagramLayout.ROOT_AT)
                    ^ Long.rotateLeft(word(bytes, offset + length - Long.BYTES), 17);
        }
        fingerprint += mix((long) receiver << 32 | sender, content);
    }

    void sent(int family, int length) {
        sent++;
        families[family]++;
        bytesSent += length;
    }

    /** Counts the greetings of a handshake among the datagrams sent. */
    void handshake(PairKeys.Handshake handshake) {
        sent += handshake.datagrams();
        bytesSent += handshake.bytes();
        greetings += handshake.datagrams();
        greetingBytes += handshake.bytes();
    }

    void greeting(int bytes) {
        sent++;
        bytesSent += bytes;
        greetings++;
        greetingBytes += bytes;
    }

    void timer(int agent, long token, long now) {
        timers++;
        fingerprint += mix(agent * 31L + token, now);
    }

    /** Returns a sum over all inputs, which is independent of the order in which shards were processed. */
    long fingerprint() {
        return fingerprint;
    }

    private static long word(byte[] bytes, int at) {
        return Long.reverseBytes(DatagramLayout.u64(bytes, at));
    }

    /** Adds another shard's counters to these. */
    void add(ShardCounters other) {
        for (int i = 0; i < events.length; i++) {
            events[i] += other.events[i];
        }
        for (int i = 0; i < families.length; i++) {
            families[i] += other.families[i];
        }
        received += other.received;
        timers += other.timers;
        commands += other.commands;
        sent += other.sent;
        bytesSent += other.bytesSent;
        entryDatagrams += other.entryDatagrams;
        lost += other.lost;
        lies += other.lies;
        greetings += other.greetings;
        greetingBytes += other.greetingBytes;
        fingerprint += other.fingerprint;
    }

    long inputs() {
        return received + timers + commands;
    }
}
