package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message that maintains the tree or queries it. */
public sealed interface TreeMessage {
    /**
     * A member's periodic report to its leader. The leader responds only if their views of the tree differ.
     *
     * @param level the group's level, 0..{@link Descriptor#LEVEL_MAX}
     * @param group the group in which the member reports
     * @param replaced the dissolved predecessor of the group that the member leads, or 0
     * @param self the group that the member leads one level below; null at level 0
     * @param summary the aggregate of all agents below the member, including itself
     * @param chain the digest of the member's chain from this level upwards
     * @param directories the digest of the directories that it replicates
     */
    record Report(
            int level,
            long group,
            long replaced,
            @Nullable Descriptor self,
            Summary summary,
            long chain,
            long directories)
            implements TreeMessage {}

    /**
     * Updates a member's descriptor of an ancestor unit.
     *
     * @param height the level of the top unit
     * @param reach the highest level with a leader that the sender is or can reach, or -1
     * @param whole whether the top leader considers every agent reachable
     */
    record Above(int height, int reach, boolean whole, Descriptor unit) implements TreeMessage {}

    /**
     * Lists a unit's groups by fingerprint. The receiver drops unlisted groups.
     *
     * @param level the unit's level, 1..{@link Descriptor#LEVEL_MAX}
     * @param fingerprints up to {@link #INDEX_MAX}
     */
    record Index(int level, long unit, List<Long> fingerprints) implements TreeMessage {
        /** Stands for the groups that a {@linkplain Directory#isPartial partial} directory may lack. */
        public static final long UNKNOWN = 0;
    }

    /**
     * Lists all missing groups of a unit that the sender knows of.
     *
     * @param level the unit's level, 1..{@link Descriptor#LEVEL_MAX}
     * @param groups up to {@link Directory#ABSENT_MAX}
     */
    record Absent(int level, long unit, List<MissingGroup> groups) implements TreeMessage {}

    /** Requests descriptors of a unit's groups by fingerprint. */
    record Lookup(int level, long unit, List<Long> fingerprints) implements TreeMessage {}

    /** The response to a {@link Lookup}. */
    record Listing(int level, long unit, List<Descriptor> groups) implements TreeMessage {}

    /**
     * Orders a group to split into two new groups.
     *
     * @param level the level of the group that is split
     * @param group its id
     * @param term the term of the leader that issued the order
     * @param side the side whose members form {@code half}, whether listed or not
     * @param half the new group on that side
     * @param founders the initial voters of {@code half}; empty in an order for non-founders
     * @param other the new group on the other side
     * @param above the parent unit of both
     * @param relayTo the members to which the receiver must forward the order, as many as fit
     * @param signature travels as a message of its own; null if there is none
     */
    record Split(
            int level,
            long group,
            long term,
            Side side,
            Half half,
            Ids founders,
            Half other,
            Descriptor above,
            List<Contact> relayTo,
            @Nullable OrderSignature signature)
            implements Order {

        public Split {
            relayTo = List.copyOf(relayTo);
            if (founders.size() > 0 && !founders.contains(half.first().id())) {
                throw new IllegalArgumentException("a group's initial leader must be one of its founders");
            }
        }

        /**
         * One of the two new groups.
         *
         * @param group its id
         * @param nodes 1 to {@value Descriptor#BRIEF_NODES}, the initial leader first
         */
        public record Half(long group, List<Contact> nodes) {
            public Half {
                nodes = List.copyOf(nodes);
                if (nodes.isEmpty() || nodes.size() > Descriptor.BRIEF_NODES) {
                    throw new IllegalArgumentException(
                            "a new group must have 1 to " + Descriptor.BRIEF_NODES + " nodes, not " + nodes.size());
                }
            }

            /** Returns the initial leader. */
            public Contact first() {
                return nodes.getFirst();
            }
        }

        /** Returns this order as it applies to members on the other side. */
        public Split mirrored() {
            return new Split(
                    level,
                    group,
                    term,
                    side.opposite(),
                    /* half= */ other,
                    Ids.NONE,
                    /* other= */ half,
                    above,
                    List.of(),
                    signature);
        }

        /** Returns this order without the founders. */
        public Split brief() {
            return new Split(level, group, term, side, half, Ids.NONE, other, above, List.of(), signature);
        }

        /** Returns this order with a list of relay targets. */
        public Split relayedTo(List<Contact> others) {
            return new Split(level, group, term, side, half, founders, other, above, others, signature);
        }

        @Override
        public Split signed(@Nullable OrderSignature by) {
            return new Split(level, group, term, side, half, founders, other, above, relayTo, by);
        }
    }

    /** Orders a group to dissolve, and its members to join another group of the same level. */
    record Merge(
            long group,
            long term,
            Descriptor into,
            @Nullable OrderSignature signature) implements Order {

        @Override
        public Merge signed(@Nullable OrderSignature by) {
            return new Merge(group, term, into, by);
        }
    }

    /** An order that dissolves a group. */
    sealed interface Order extends TreeMessage {
        long group();

        @Nullable
        OrderSignature signature();

        Order signed(@Nullable OrderSignature by);
    }

    /**
     * The leader's signature of the {@link Order} that follows in the same datagram. One signature covers every form of
     * a split.
     *
     * @param founders for a split, 16 bytes of a hash of each half's founders, the lower half first; otherwise zero
     */
    record OrderSignature(long signer, Hash founders, Bytes bytes) implements TreeMessage {}

    /** Requests the leader of a group or unit that lists the receiver. */
    record GroupRequest(long group) implements TreeMessage {}

    /**
     * Confirms that a group or unit is in the sender's chain.
     *
     * @param leader its leader as far as the sender knows, or 0
     */
    record GroupResponse(long group, long leader) implements TreeMessage {}

    /** Queries an agent that the sender lists as a member, but whose datagrams carry another group's id. */
    record Inquiry(long group) implements TreeMessage {}

    /** Declares that the sender is not a member of a group. */
    record Left(long group) implements TreeMessage {}

    /** Requests a {@link Referral} to a group to join. */
    record Seek(Contact self, Zone zone) implements TreeMessage {}

    /**
     * Lists agents to join through, in response to a {@link Seek} or to a join request at a full group.
     *
     * @param shared how many zone labels their groups share with the requester, as far as the sender knows
     * @param contacts best first, possibly the sender itself
     */
    record Referral(int shared, List<Contact> contacts) implements TreeMessage {

        /** Defers a join: the requester retries later. */
        public static final Referral DEFERRAL = new Referral(0, List.of());
    }

    /**
     * Advertises the sender's tree, so that separate trees find each other.
     *
     * @param response whether this responds to the receiver's own discovery message
     * @param size the number of members of the top unit
     * @param chain the sender's group and its ancestors, lowest first, as brief descriptors; at least one
     */
    record Discovery(boolean response, int size, List<Descriptor> chain) implements TreeMessage {
        public Discovery {
            chain = List.copyOf(chain);
            for (int level = 0; level < chain.size(); level++) {
                if (chain.get(level).level() != level) {
                    throw new IllegalArgumentException("a chain must have one unit per level, in order");
                }
            }
            if (chain.isEmpty() || size < 0) {
                throw new IllegalArgumentException("a chain must not be empty, nor its size negative");
            }
        }

        /** Returns the top unit. */
        public Descriptor top() {
            return chain.getLast();
        }
    }

    /** Requests the size of the swarm. */
    record CountRequest(int number) implements TreeMessage {}

    /**
     * The response to a {@link CountRequest}.
     *
     * @param height the level of the top unit, as far as the sender knows
     * @param reach the level of the counted unit; the count is partial if this is below the height
     */
    record CountResponse(int number, int height, int reach, Summary summary) implements TreeMessage {}

    /** Redirects a {@link CountRequest} to a higher leader. */
    record CountRedirect(int number, Contact leader) implements TreeMessage {}

    /** Carries the addresses of a unit's members, because a unit has no roster. */
    record AddressList(long unit, List<Contact> members) implements TreeMessage {}

    /** The size of an empty {@link AddressList} in bytes. */
    int ADDRESS_LIST_BYTES = 11;

    /** The maximum number of members in an address list. */
    int ADDRESS_LIST_MAX = 40;

    /** The maximum number of groups in an index. */
    int INDEX_MAX = Ids.MAX;
    /** The maximum number of founders in an order, so that it fits into a datagram. */
    int FOUNDERS_MAX = 76;
    /** The maximum number of contacts in a referral. */
    int CONTACTS_MAX = 16;
}
