package io.murmur.sim.engine;

import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/** Turns the datagrams of a shard's current agent into packets for the next hop, and packets back into datagrams. */
sealed interface Routing permits DirectRouting, PathRouting {
    /** {@linkplain ShardNetwork#post Posts} a datagram. */
    void send(Shard shard, Endpoint to, DatagramWriter datagram);

    /** Posts a nonce, with which a peer checks its address. */
    void dialBack(Shard shard, Address to, long nonce, boolean unsolicited);

    /** Returns whether a packet passes its receiver's router. */
    boolean admits(int receiver, int sender, byte[] packet, int length, long nowNanos);

    /** Returns the agent that sealed a packet, which the sender may only have forwarded. */
    int author(int sender, byte[] packet, int length);

    /** {@linkplain ShardNetwork#deliver Delivers} a packet's datagram, unless it is a dial-back or is forwarded. */
    void receive(Shard shard, int sender, long sentMillis, byte[] packet, int length);

    /** Tells the agent its machine's address and any new seeds, if it has to find out who can reach it. */
    void checkAddress(Shard shard, @Nullable SeedList seeds);

    /** Returns whether a datagram counts against the budget for relaying, and not against its agent's own. */
    boolean isOverhead(DatagramWriter datagram);

    /** Returns how many packets of an agent have counted against the budget for relaying. */
    int overhead(int local);
}
