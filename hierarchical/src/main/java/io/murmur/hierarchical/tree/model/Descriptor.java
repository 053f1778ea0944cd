package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a group to the rest of the tree: its level, its zone and its nodes, the members that represent it. Written
 * by the group's leader. A later descriptor supersedes an earlier one.
 */
public final class Descriptor {
    /** The maximum number of nodes. */
    public static final int NODES_MAX = 16;
    /** The maximum number of nodes in a brief descriptor. */
    public static final int BRIEF_NODES = 4;
    /** The highest level. */
    public static final int LEVEL_MAX = 7;

    /** The bit of the number that marks an ephemeral leader. Agents that do not know it forward it too. */
    private static final int EPHEMERAL = 1 << 30;

    private final long group;
    private final int level;
    private final long term;
    private final int number;
    private final List<Contact> nodes;
    private final Zone zone;
    private final long leader;
    private final long fingerprint;

    /**
     * Creates a descriptor.
     *
     * @param group the group's id, not 0
     * @param level 0 for a group of agents; the members of a group at level l lead groups at level l-1
     * @param term the term of the leader that wrote it
     * @param number the descriptor's sequence number within that term
     * @param nodes the leader, then its deputies and other members; up to {@value #NODES_MAX}
     * @param zone the most common zone of the agents below it
     */
    public Descriptor(long group, int level, long term, int number, List<Contact> nodes, Zone zone) {
        if (group == 0 || level < 0 || level > LEVEL_MAX || term < 0 || number < 0 || nodes.size() > NODES_MAX) {
            throw new IllegalArgumentException("invalid descriptor: group " + Long.toHexString(group) + ", level "
                    + level + ", " + nodes.size() + " nodes");
        }
        this.group = group;
        this.level = level;
        this.term = term;
        this.number = number;
        this.nodes = List.copyOf(nodes);
        this.zone = zone;
        this.leader = nodes.isEmpty() ? 0 : nodes.getFirst().id();
        this.fingerprint = hash();
    }

    /** A group whose zone is unknown. */
    public Descriptor(long group, int level, long term, int number, List<Contact> nodes) {
        this(group, level, term, number, nodes, Zone.NONE);
    }

    public long group() {
        return group;
    }

    public int level() {
        return level;
    }

    public long term() {
        return term;
    }

    public int number() {
        return number;
    }

    /** Returns whether the leader is ephemeral. It leads only while all members are, so nobody waits for the group. */
    public boolean isEphemeral() {
        return (number & EPHEMERAL) != 0;
    }

    /** Returns this descriptor as an ephemeral leader writes it. */
    public Descriptor asEphemeral() {
        return isEphemeral() ? this : new Descriptor(group, level, term, number | EPHEMERAL, nodes, zone);
    }

    public List<Contact> nodes() {
        return nodes;
    }

    public Zone zone() {
        return zone;
    }

    /**
     * Returns this descriptor with only its first nodes and no zone, so that several fit into a datagram. The full
     * descriptor supersedes it.
     */
    public Descriptor brief() {
        return nodes.size() <= BRIEF_NODES && zone.equals(Zone.NONE)
                ? this
                : new Descriptor(
                        group,
                        level,
                        term,
                        Math.max(0, number - 1),
                        nodes.subList(0, Math.min(nodes.size(), BRIEF_NODES)));
    }

    /** Returns whether this descriptor supersedes another of the same group. */
    public boolean isAfter(Descriptor other) {
        return term != other.term ? term > other.term : number > other.number;
    }

    /** Returns the id of the first node, or 0 if there is none. */
    long leader() {
        return leader;
    }

    /** Returns the node at an index, or null if there is none. The leader is at 0. */
    public @Nullable Contact node(int number) {
        return number >= 0 && number < nodes.size() ? nodes.get(number) : null;
    }

    /** Returns an agent's index among the nodes, or -1. */
    public int numberOf(long id) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).id() == id) {
                return i;
            }
        }
        return -1;
    }

    /** Returns a 64-bit hash of this descriptor, for indexes and digests. */
    public long fingerprint() {
        return fingerprint;
    }

    private long hash() {
        long sum = SplitMix64.next(group
                ^ SplitMix64.next(term ^ SplitMix64.next(number ^ zone.label().hashCode())));
        for (Contact node : nodes) {
            Address at = node.address();
            sum = SplitMix64.next(sum
                    ^ node.id()
                    ^ SplitMix64.next(at.high() ^ SplitMix64.next(at.low() ^ SplitMix64.next(at.port()))));
        }
        return sum;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof Descriptor that
                        && fingerprint == that.fingerprint
                        && group == that.group
                        && level == that.level
                        && term == that.term
                        && number == that.number
                        && nodes.equals(that.nodes)
                        && zone.equals(that.zone));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(fingerprint);
    }

    @Override
    public String toString() {
        return "Descriptor[group=%d, level=%d, term=%d, number=%d, nodes=%s, zone=%s]"
                .formatted(group, level, term, number, nodes, zone);
    }
}
