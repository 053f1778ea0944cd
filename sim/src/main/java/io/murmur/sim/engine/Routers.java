package io.murmur.sim.engine;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The NAT in front of a shard's agents. It admits only responses, from the address and port to which its agent has sent. */
final class Routers {
    /** A router's address differs from its agent's in this bit. */
    private static final long OUTSIDE = 1L << 31;

    private static final int PORTS = 60_000;

    private final Obstacles obstacles;
    private final long seed;
    private final Population population;
    /** When an agent last sent to a peer, by both their IP addresses, the oldest first. */
    private final SequencedMap<Long, Long> mappings = new LinkedHashMap<>();

    Routers(NetworkConditions conditions, Population population) {
        this.obstacles = conditions.obstacles();
        this.seed = conditions.seed();
        this.population = population;
    }

    /** Returns the address from which a peer receives an agent's datagrams. */
    Address source(int agent, int peer) {
        Address inside = population.currentAddress(agent);
        return switch (obstacles.router(seed, agent)) {
            case NONE -> inside;
            case FORWARDS_PORT, KEEPS_PORT -> new Address(0, inside.low() ^ OUTSIDE, inside.port());
            case CHANGES_PORT -> new Address(0, inside.low() ^ OUTSIDE, 2 + Math.floorMod(key(agent, peer), PORTS));
        };
    }

    /** Returns the agent to which an address leads from a sender, or -1. */
    int receiver(int sender, Address to) {
        int agent = Population.indexOf(to);
        return to.equals(source(agent, sender)) ? agent : -1;
    }

    void onSent(int agent, int peer, long nowNanos) {
        if (!admitsAll(agent)) {
            mappings.putLast(key(agent, peer), nowNanos);
            // agents are not processed in the order of their times, so a mapping is kept for a second more
            while (isExpired(mappings.firstEntry().getValue(), nowNanos - 1_000_000_000L)) {
                mappings.pollFirstEntry();
            }
        }
    }

    boolean admitsAll(int agent) {
        Obstacles.Router router = obstacles.router(seed, agent);
        return router == Obstacles.Router.NONE || router == Obstacles.Router.FORWARDS_PORT;
    }

    boolean admits(int agent, int peer, long nowNanos) {
        Long sent = mappings.get(key(agent, peer));
        return admitsAll(agent) || (sent != null && !isExpired(sent, nowNanos));
    }

    private boolean isExpired(long sentNanos, long nowNanos) {
        return nowNanos - sentNanos > obstacles.expiryMillis() * 1_000_000L;
    }

    private long key(int agent, int peer) {
        return SplitMix64.mix(
                seed,
                population.currentAddress(agent).low(),
                population.currentAddress(peer).low());
    }
}
