package io.murmur.sim.engine;

import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.PairKeys;
import java.util.Objects;

/**
 * Computes a whole handshake at the sender. The packet waits for a round trip, and is lost with any greeting. Only the
 * packet takes room in the {@link Uplinks}.
 */
final class Handshakes implements KeyExchange {
    private final PairKeys keys;

    Handshakes(PairKeys keys) {
        this.keys = keys;
    }

    @Override
    public void greetAndSend(Shard shard, int peer, Packet packet) {
        ShardNetwork network = shard.network();
        long waitNanos = network.depart(packet);
        if (waitNanos != Uplinks.DROPPED) {
            NetworkConditions conditions = shard.environment().timing.conditions();
            PairKeys.Handshake handshake =
                    Objects.requireNonNull(keys.greet(shard.current(), peer, network.sequence(), conditions));
            shard.counters().handshake(handshake);
            waitNanos = handshake.completed() ? waitNanos + handshake.roundTripNanos() : Uplinks.DROPPED;
        }
        network.carry(peer, packet, waitNanos);
    }
}
