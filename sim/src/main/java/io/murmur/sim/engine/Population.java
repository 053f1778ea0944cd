package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.network.Regions;
import io.murmur.sim.program.Voters;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;

/**
 * The identities of all agents. An agent's id is derived from the seed and spread over 64 bits, its address encodes its
 * index, and its zone is its region.
 */
public final class Population {
    /** The prefix of an IPv4-mapped IPv6 address. */
    private static final long MAPPED = 0xFFFF_0000_0000L;

    /** The size from which a roster is built on several threads. */
    private static final int PARALLEL_MIN = 10_000;

    private final long seed;
    private final Regions regions;
    private final IntToLongFunction ids;

    Population(long seed, Regions regions, IntToLongFunction ids) {
        this.seed = seed;
        this.ids = ids;
        this.regions = regions;
    }

    /** Returns an agent's unique id. */
    public long id(int index) {
        return ids.applyAsLong(index);
    }

    /** Returns the ids of a swarm's agents by index. If they vote, the ids are derived from their keys, not the seed. */
    public static IntToLongFunction ids(long seed, int capacity, boolean voting) {
        if (!voting) {
            return index -> id(seed, index);
        }
        long[] ids = Voters.ids(capacity);
        return index -> index >= 0 && index < capacity ? ids[index] : id(seed, index);
    }

    /** Returns an agent's id in a swarm without voters. */
    public static long id(long seed, int index) {
        return mix(mix(seed) + index);
    }

    /** Returns the random seed for one incarnation of an agent. */
    long randomSeed(int index, long incarnation) {
        return mix(seed, index, incarnation);
    }

    /** Returns an agent as it announces itself. */
    public Member member(int index, long incarnation) {
        return new Member(id(index), address(index), incarnation, Status.ALIVE, "", regions.zone(index));
    }

    /** Returns a roster of the agents from {@code from} (inclusive) to {@code to} (exclusive). */
    Roster roster(int from, int to) {
        // sorting longs is much faster than sorting members, and leaves the roster almost sorted
        long[] order = new long[to - from];
        Arrays.setAll(order, i -> ((id(from + i) ^ Long.MIN_VALUE) & -1L << Integer.SIZE) | (from + i));
        Arrays.parallelSort(order);
        LongStream sorted = order.length < PARALLEL_MIN
                ? Arrays.stream(order)
                : Arrays.stream(order).parallel();
        return Roster.of(sorted.mapToObj(each -> member((int) each, 0)).toList());
    }

    /** Returns an agent's address. It is IPv4, the common case. */
    public static Address address(int index) {
        return new Address(0, MAPPED | index, 1);
    }

    /**
     * Returns the agent index encoded in an address. For a foreign address the result is arbitrary and may be negative.
     */
    public static int indexOf(Address address) {
        return (int) address.low();
    }

    /** The sender of the datagram that is being delivered. It is reused, so that a delivery allocates no address. */
    static final class Sender implements Endpoint {
        private int index;

        Sender of(int agent) {
            index = agent;
            return this;
        }

        @Override
        public Address address() {
            return Population.address(index);
        }

        /** Returns the agent index of a destination. */
        static int indexOf(Endpoint to) {
            return to instanceof Sender sender ? sender.index : Population.indexOf(to.address());
        }
    }
}
