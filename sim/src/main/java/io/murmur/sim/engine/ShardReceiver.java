package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.sim.network.PairKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Passes datagrams to a shard's agents: through the router, the receive buffer and the check of the sender. */
final class ShardReceiver {
    private final Shard shard;
    private final Population population;
    private final Population.Sender source;
    private final @Nullable DatagramSink datagrams;

    ShardReceiver(Shard shard, Population population, @Nullable DatagramSink datagrams) {
        this.shard = shard;
        this.population = population;
        this.source = population.new Sender();
        this.datagrams = datagrams;
    }

    /** Delivers one of the collected datagrams. */
    void deliver(int local, int record, long now) {
        if (!shard.running(local)) {
            return;
        }
        ShardInbox inbox = shard.worker().inbox;
        byte[] bytes = inbox.datagram();
        int length = inbox.read(record);
        int sender = inbox.sender(record);
        ShardPaths paths = shard.paths();
        if (paths != null && !paths.admits(shard.first() + local, sender, bytes, length, now)) {
            return;
        }
        Clocks clocks = shard.clocks();
        long sentMillis = clocks == null
                ? Agent.NO_TIMESTAMP
                : clocks.millis(paths == null ? sender : ShardPaths.author(sender, bytes, length), now);
        if (shard.machines() == null && !shard.paused(local)) {
            receive(local, sender, sentMillis, bytes, length, now);
        } else if (!shard.suspended(local)) {
            shard.buffer(
                    local, new WaitingInput.Datagram(now, sender, sentMillis, Bytes.of(Arrays.copyOf(bytes, length))));
        }
    }

    /** Handles a packet at a running agent. */
    void receive(int local, int sender, long sentMillis, byte[] bytes, int length, long now) {
        shard.select(local, now);
        Machines machines = shard.machines();
        if (machines != null && Greetings.isGreeting(bytes, length)) {
            machines.greetings.receive(shard, sender, length);
            return;
        }
        shard.counters().datagram(shard.current(), sender, bytes, 0, length);
        if (datagrams != null) {
            datagrams.received(shard.current(), length);
        }
        pair(sender);
        ShardPaths paths = shard.paths();
        if (paths == null) {
            pass(sender, source.of(sender), sentMillis, bytes, length);
        } else {
            paths.receive(shard, sender, sentMillis, bytes, length);
        }
    }

    /** Gives the current agent a key for a peer, if it needs one. */
    void pair(int peer) {
        PairKeys pairs = shard.pairs();
        Machines machines = shard.machines();
        if (pairs != null && pairs.onReceived(shard.current(), peer) && machines != null) {
            machines.chargeGreeting();
            machines.greetings.release(shard, peer);
        }
    }

    /** Passes a datagram to the current agent, if it is authentic. */
    void pass(int author, Endpoint from, long sentMillis, byte[] bytes, int length) {
        if (shard.provesSenders() && !population.hasHad(author, DatagramLayout.sender(bytes, 0))) {
            shard.observe(new Refused(population.id(author), Refusal.IMPERSONATION));
            return;
        }
        Agent agent = shard.currentAgent();
        Interceptor interceptor = shard.interceptor();
        if (interceptor != null) {
            interceptor.onReceive(new Interceptor.Port(shard, agent), from.address(), bytes, 0, length);
        }
        agent.receive(shard.nowNanos(), from, sentMillis, bytes, 0, length);
        shard.settleProgram();
    }
}
