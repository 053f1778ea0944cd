package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.network.Regions;
import io.murmur.sim.voting.IdealSignatures;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * The identities of all agents. An agent's id is derived from the seed and spread over 64 bits, its address encodes its
 * index and how often it has moved, and its zone is its region.
 */
public final class Population {
    /** The prefix of an IPv4-mapped IPv6 address. */
    private static final long MAPPED = 0xFFFF_0000_0000L;

    /** An address has the index in its last three bytes, and the number of moves in its first. */
    private static final int INDEX_BITS = 24;

    private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;

    /** The first bytes of scattered addresses, none of which is private or local. */
    private static final int SCATTERED_MIN = 11;

    private static final int SCATTERED_NETWORKS = 89;

    /** The size from which a roster is built on several threads. */
    private static final int PARALLEL_MIN = 10_000;

    private static final Pattern INDEX = Pattern.compile("[0-9]{1,7}");

    private final long seed;
    private final Regions regions;
    /** Whether members carry their index as their name, because a relayed address does not encode it. */
    private final boolean named;

    private final IntToLongFunction ids;
    /** The addresses of the agents that have moved, by index. Changes only between intervals. */
    private final Map<Integer, Address> moved = new HashMap<>();

    /** The ids of the agents that have restarted with a new identity, by index. Changes only between intervals. */
    private final Map<Integer, Long> renewed = new HashMap<>();

    /** The number of agents with scattered addresses. */
    private int scattered;

    Population(long seed, Regions regions, IntToLongFunction ids, boolean named) {
        this.named = named;
        this.seed = seed;
        this.ids = ids;
        this.regions = regions;
    }

    /** Returns an agent's unique id. */
    public long id(int index) {
        Long id = renewed.isEmpty() ? null : renewed.get(index);
        return id == null ? ids.applyAsLong(index) : id;
    }

    /** Gives an agent another id. */
    void renew(int index) {
        renewed.put(index, mix(id(index)));
    }

    boolean hasHad(int index, long id) {
        return id == id(index) || identities(index).anyMatch(former -> former == id);
    }

    /** Returns all ids that an agent has had. */
    public LongStream identities(int index) {
        return LongStream.concat(
                LongStream.iterate(ids.applyAsLong(index), former -> former != id(index), former -> mix(former)),
                LongStream.of(id(index)));
    }

    Map<Integer, Long> renewed() {
        return renewed;
    }

    /** Returns the ids of a swarm's agents by index. If they vote, the ids are derived from their keys, not the seed. */
    public static IntToLongFunction ids(long seed, int capacity, boolean voting) {
        if (!voting) {
            return index -> id(seed, index);
        }
        Hasher hasher = new Hasher();
        long[] ids = new long[capacity];
        Arrays.setAll(ids, index -> IdealSignatures.identity(index, hasher).prefix());
        return index -> index >= 0 && index < capacity ? ids[index] : id(seed, index);
    }

    /** Returns an agent's id in a swarm without voters. */
    public static long id(long seed, int index) {
        long id = mix(mix(seed) + index);
        return id == 0 ? 1 : id; // 0 means no agent
    }

    /** Returns the random seed for one incarnation of an agent. */
    long randomSeed(int index, long incarnation) {
        return mix(seed, index, incarnation);
    }

    /** Returns an agent as it announces itself. */
    public Member member(int index, long incarnation) {
        return new Member(
                id(index),
                currentAddress(index),
                incarnation,
                Status.ALIVE,
                named ? Integer.toString(index) : "",
                regions.zone(index));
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

    /** Returns an agent's first address. It is IPv4, the common case. */
    public static Address address(int index) {
        return new Address(0, MAPPED | index, 1);
    }

    public Address currentAddress(int index) {
        Address address = moved.isEmpty() ? null : moved.get(index);
        return address == null ? new Address(0, MAPPED | Integer.toUnsignedLong(firstHost(index)), 1) : address;
    }

    /** Computes an agent's first IPv4 address. Looking it up would miss the cache for nearly every datagram. */
    private int firstHost(int index) {
        if (index >= scattered) {
            return index;
        }
        long network = SCATTERED_MIN + Long.remainderUnsigned(mix(ids.applyAsLong(index)), SCATTERED_NETWORKS);
        return (int) network << INDEX_BITS | index;
    }

    /** Gives an agent another IP address. The first one recurs after 256 moves. */
    void move(int index) {
        int next = (int) currentAddress(index).low() + (1 << INDEX_BITS);
        moved.put(index, new Address(0, MAPPED | Integer.toUnsignedLong(next), 1));
    }

    /** Gives the first agents addresses whose order is unrelated to their indices. */
    void scatter(int agents) {
        scattered = agents;
    }

    public boolean anyMoved() {
        return scattered > 0 || !moved.isEmpty();
    }

    Map<Integer, Address> moved() {
        return moved;
    }

    /** Returns the agent index encoded in an address, current or not. For a foreign address it is arbitrary. */
    public static int indexOf(Address address) {
        return (int) address.low() & INDEX_MASK;
    }

    /** Returns a member's agent index. For a forged member it is arbitrary. */
    public static int indexOf(Member member) {
        return member.address().isRelayed() && INDEX.matcher(member.name()).matches()
                ? Integer.parseInt(member.name())
                : indexOf(member.address());
    }

    /** Returns the index of the agent that receives what is sent to a destination, or -1 if its address is unused. */
    int receiver(Endpoint to) {
        if (to instanceof Sender sender) {
            return sender.index;
        }
        int host = (int) to.address().low();
        int index = host & INDEX_MASK;
        Address current = moved.isEmpty() ? null : moved.get(index);
        return host == (current == null ? firstHost(index) : (int) current.low()) ? index : -1;
    }

    /** The sender of the datagram that is being delivered. It is reused, so that a delivery allocates no address. */
    final class Sender implements Endpoint {
        private int index;

        Sender of(int agent) {
            index = agent;
            return this;
        }

        @Override
        public Address address() {
            return currentAddress(index);
        }
    }
}
