package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.path.Frame;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/** Stands between a Byzantine agent and the network. Called on the thread that is processing the agent's shard. */
public interface Interceptor {
    /** Handles a datagram that the agent sends. Only what is passed to the port reaches the network. */
    void onSend(Port port, Address to, DatagramWriter datagram);

    /** Sees a datagram before the agent does. */
    default void onReceive(Port port, Address from, byte[] bytes, int offset, int length) {}

    /** Returns what the agent forwards as a relay in place of a frame, or null for nothing. */
    default @Nullable Frame onForward(Frame frame) {
        return frame;
    }

    /** Returns whether the agent dials back those that check their addresses. */
    default boolean dialsBack() {
        return true;
    }

    /** The agent's access to the network and to its own key. Valid during one call. */
    final class Port {
        /** The maximum size of a datagram. */
        public static final int DATAGRAM_BYTES_MAX = Packet.DATAGRAM_BYTES_MAX;

        private final Shard shard;
        private final Agent agent;

        /** The destination of the datagram that is intercepted, whose route an altered copy keeps. */
        private final @Nullable Endpoint intended;

        /** Opens a port for the shard's current agent. */
        Port(Shard shard) {
            this(shard, null);
        }

        Port(Shard shard, @Nullable Endpoint intended) {
            this.intended = intended;
            this.shard = shard;
            this.agent = shard.currentAgent();
        }

        public Agent agent() {
            return agent;
        }

        public long nowNanos() {
            return shard.nowNanos();
        }

        /** Returns how long the current input has waited, as the agent sees it. */
        long lagNanos() {
            return shard.loop().lagNanos();
        }

        /** Returns how many datagrams the agent has sent so far. */
        public int sequence() {
            return shard.network().sequence();
        }

        /** Sends a datagram from the agent's address, regardless of its send limit. */
        public void send(Address to, DatagramWriter datagram) {
            shard.network().transmit(intended != null && intended.address().equals(to) ? intended : to, datagram);
        }

        /** Signs a statement in the agent's own name. */
        public Bytes sign(Hash statement) {
            return shard.host().sign(statement);
        }

        /** Counts a datagram that was forged, altered or withheld. */
        public void countLie() {
            shard.counters().lies++;
        }
    }
}
