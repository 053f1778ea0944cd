package io.murmur.sim.engine;

import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.network.PairKeys;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Passes the datagrams of a shard's current agent to the network, and counts what each agent has sent. */
final class ShardSender {
    private final Shard shard;
    private final Population population;
    private final Timing timing;
    private final @Nullable DatagramSink datagrams;
    private final int capacity;
    private final Packet packet = new Packet();
    private int[] sent;
    private int[] payloads;
    private int[] bytesSent;
    /** Null unless links have a limited bandwidth. */
    private @Nullable Uplinks uplinks;

    /** The checkpointed state. */
    @SuppressWarnings("ArrayRecordComponent") // serialised as they are and never compared
    record Snapshot(
            int[] sent,
            int[] payloads,
            int[] bytesSent,
            @Nullable Uplinks uplinks) {}

    ShardSender(Shard shard, Plan plan, Population population, Timing timing, @Nullable DatagramSink datagrams) {
        this.shard = shard;
        this.population = population;
        this.timing = timing;
        this.datagrams = datagrams;
        this.capacity = plan.capacity();
        sent = new int[shard.count()];
        payloads = new int[shard.count()];
        bytesSent = new int[shard.count()];
        int bandwidth = plan.conditions().bandwidth();
        uplinks = bandwidth == 0 ? null : new Uplinks(bandwidth, shard.count());
    }

    Snapshot snapshot() {
        return new Snapshot(sent, payloads, bytesSent, uplinks);
    }

    void restore(Snapshot image) {
        sent = image.sent;
        payloads = image.payloads;
        bytesSent = image.bytesSent;
        uplinks = image.uplinks;
    }

    /** Returns how many datagrams an agent has sent so far, within its send budget. */
    int sent(int local) {
        ShardPaths paths = shard.paths();
        Machines machines = shard.machines();
        return sent[local]
                - (paths == null ? 0 : paths.served(local))
                - (machines == null ? 0 : machines.greetings.posted(local));
    }

    /** Returns how many datagrams with entries an agent has sent so far. */
    int payloads(int local) {
        return payloads[local];
    }

    /** Returns how many bytes an agent has sent so far, modulo 2^32. */
    int bytesSent(int local) {
        return bytesSent[local];
    }

    /** Returns how many datagrams the current agent has sent so far. */
    int sequence() {
        return sent[shard.local()];
    }

    /** Sends a datagram that the kernel has written, through the agent's interceptor if it has one. */
    void send(Endpoint to, DatagramWriter datagram) {
        bytesSent[shard.local()] += shard.paths() != null && ShardPaths.isPathMessage(datagram) ? 0 : datagram.length();
        Interceptor interceptor = shard.interceptor();
        if (interceptor == null) {
            transmit(to, datagram);
        } else {
            interceptor.onSend(new Interceptor.Port(shard, shard.currentAgent(), to), to.address(), datagram);
        }
    }

    void transmit(Endpoint to, DatagramWriter datagram) {
        byte[] bytes = datagram.bytes();
        int offset = datagram.offset();
        count(DatagramLayout.extensionFamily(bytes, offset, datagram.length()), datagram.length());
        ShardPaths paths = shard.paths();
        if (paths == null) {
            post(
                    population.receiver(to),
                    bytes,
                    offset,
                    datagram.length(),
                    DatagramLayout.carriesUpdates(bytes, offset));
        } else {
            paths.send(shard, to, datagram);
        }
        payloads[shard.local()] += datagram.carriesEntries() ? 1 : 0;
        shard.counters().entryDatagrams += datagram.namesEntries() ? 1 : 0;
    }

    void count(int family, int length) {
        ShardCounters counters = shard.counters();
        counters.sent++;
        counters.families[family]++;
        counters.bytesSent += length;
        if (datagrams != null) {
            datagrams.sent(shard.current(), length);
        }
    }

    /** Sends a packet, or loses it if there is no such receiver. */
    void post(int receiver, byte[] bytes, int offset, int length, boolean hasUpdates) {
        Machines machines = shard.machines();
        PairKeys pairs = shard.pairs();
        boolean exists = receiver >= 0 && receiver < capacity;
        if (machines != null && pairs != null && exists && !pairs.has(shard.current(), receiver)) {
            machines.greetings.await(shard, receiver, Bytes.copyOf(bytes, offset, length));
            sent[shard.local()]++;
            return;
        }
        long waitNanos = machines == null ? 0 : machines.chargeSend();
        long queuedNanos = uplinks == null ? 0 : uplinks.enqueue(shard.local(), length, shard.nowNanos());
        if (exists && queuedNanos < 0) {
            lose(receiver);
        } else if (exists) {
            PairKeys.Handshake handshake =
                    pairs == null ? null : pairs.greet(shard.current(), receiver, sequence(), timing.conditions());
            if (handshake == null || shard.counters().handshake(handshake)) {
                timing.send(
                        shard,
                        receiver,
                        packet.of(bytes, offset, length, hasUpdates),
                        waitNanos + queuedNanos + (handshake == null ? 0 : handshake.roundTripNanos()));
            } else {
                lose(receiver);
            }
        }
        sent[shard.local()]++;
    }

    /** Sends a packet from a machine, whether or not the agent has a key for the receiver. */
    void postAtOnce(int receiver, byte[] bytes, int length) {
        long waitNanos = Objects.requireNonNull(shard.machines()).chargeSend();
        timing.send(shard, receiver, packet.of(bytes, 0, length, false), waitNanos);
        sent[shard.local()]++;
    }

    /** Records that the network dropped a datagram. */
    void lose(int receiver) {
        shard.counters().lost++;
        if (datagrams != null) {
            datagrams.lost(shard.current(), receiver, shard.nowNanos());
        }
    }
}
