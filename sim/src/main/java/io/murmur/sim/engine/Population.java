package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.network.Regions;
import java.util.Arrays;

/**
 * The identities of all agents. The seed spreads their ids over all 64 bits, their addresses are made of their indices,
 * and their zones are those of their regions.
 */
public final class Population {
    /** The upper part of an IPv6 address that holds an IPv4 one. */
    private static final long MAPPED = 0xFFFF_0000_0000L;

    private final long seed;
    private final Regions regions;

    Population(long seed, Regions regions) {
        this.seed = seed;
        this.regions = regions;
    }

    /** Returns the id of the agent with an index. Each agent has another one. */
    public long id(int index) {
        return id(seed, index);
    }

    /** Returns the id of the agent with an index in the swarm of a seed. */
    public static long id(long seed, int index) {
        return mix(mix(seed) + index);
    }

    /** Returns the seed of one life of an agent. */
    long dice(int index, long incarnation) {
        return mix(seed, index, incarnation);
    }

    Member member(int index, long incarnation) {
        return new Member(id(index), address(index), incarnation, Status.ALIVE, "", regions.zone(index));
    }

    /** Returns the roster of the agents from one index to before another. */
    Roster roster(int from, int to) {
        // numbers sort many times faster than members, and leave the roster next to nothing to sort
        long[] order = new long[to - from];
        Arrays.setAll(order, i -> ((id(from + i) ^ Long.MIN_VALUE) & -1L << Integer.SIZE) | (from + i));
        Arrays.sort(order);
        return Roster.of(
                Arrays.stream(order).mapToObj(each -> member((int) each, 0)).toList());
    }

    /** Returns the address of the agent with an index. It is an IPv4 address, since most are. */
    public static Address address(int index) {
        return new Address(0, MAPPED | index, 1);
    }

    /**
     * Returns the index of the agent with an address. For other addresses, returns another number, which may be below
     * 0.
     */
    public static int indexOf(Address address) {
        return (int) address.low();
    }
}
