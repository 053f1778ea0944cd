package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.reshape.MembersByLocation.Neighbour;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.hierarchical.tree.wire.TreeMessage.Split.Half;
import io.murmur.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A leader's plan for splitting its group: the two halves, and how the order reaches each member. Network neighbours
 * stay together.
 */
final class GroupSplit {
    /** An order lists fewer founders if it would otherwise have no room for this many relay targets. */
    private static final int RELAYS_MIN = 3;

    private final LocalGroups groups;
    private final LocalGroup membership;
    private final List<Contact> lowerMembers;
    private final List<Contact> upperMembers;
    private final Descriptor above;
    private final TreeMessage.Split lower;
    private final TreeMessage.Split upper;

    /**
     * Plans the split of a group that this agent leads.
     *
     * @param sorted its members, ordered by location
     */
    GroupSplit(LocalGroups groups, LocalGroup membership, List<Neighbour> sorted, OrderSignatures signatures) {
        this.groups = groups;
        this.membership = membership;
        int border = MembersByLocation.border(sorted);
        List<Contact> members = sorted.stream().map(Neighbour::contact).toList();
        this.lowerMembers = members.subList(0, border);
        this.upperMembers = members.subList(border, members.size());
        this.above = aboveBoth();
        Side side = new Side(sorted.get(border).location(), false);
        Half first = half(side, lowerMembers);
        Half second = half(side.opposite(), upperMembers);
        assert first.group() != second.group()
                        && first.group() != membership.group()
                        && second.group() != membership.group()
                : "a half has no id of its own";
        TreeMessage.Split unsignedLower = order(side, first, lowerMembers, second);
        TreeMessage.Split unsignedUpper = order(side.opposite(), second, upperMembers, first);
        TreeMessage.OrderSignature signature = signatures.sign(unsignedLower, unsignedUpper);
        this.lower = unsignedLower.signed(signature);
        this.upper = unsignedUpper.signed(signature);
    }

    /** Returns the order for the lower half. */
    TreeMessage.Split lower() {
        return lower;
    }

    /** Returns the order for the upper half. */
    TreeMessage.Split upper() {
        return upper;
    }

    /** Returns the parent unit of both halves, which is new if the group had none. */
    Descriptor above() {
        return above;
    }

    /** Returns the size of the group before the split. */
    int size() {
        return lowerMembers.size() + upperMembers.size();
    }

    private Descriptor aboveBoth() {
        Descriptor known = groups.tree().unit(membership.level() + 1);
        if (known == null) {
            long id = SplitMix64.next(membership.group()
                            ^ SplitMix64.next(membership.election().term()))
                    | 1;
            return new Descriptor(id, membership.level() + 1, 0, 1, List.of(groups.self()));
        }
        return known.brief();
    }

    private Half half(Side side, List<Contact> members) {
        long turn = 2 * membership.election().term() + (side.upper() ? 1 : 0);
        Contact first = first(voters(members));
        Stream<Contact> others = members.stream()
                .filter(member -> member.id() != first.id())
                .sorted(Comparator.comparing(this::isEphemeral).thenComparing(member -> !knowsPeers(member)));
        List<Contact> nodes = Stream.concat(Stream.of(first), others)
                .limit(Descriptor.BRIEF_NODES)
                .toList();
        return new Half(SplitMix64.next(membership.group() + SplitMix64.next(turn)) | 1, nodes);
    }

    private TreeMessage.Split order(Side side, Half half, List<Contact> members, Half other) {
        int space = TreeCodec.space(order(side, half, Ids.NONE, other)) - RELAYS_MIN * contactBytes(members);
        Ids founders = Ids.of(LongStream.concat(
                        LongStream.of(half.first().id()),
                        voters(members).stream().mapToLong(Contact::id))
                .distinct()
                .limit(Math.min(TreeMessage.FOUNDERS_MAX, space / Long.BYTES))
                .sorted()
                .toArray());
        assert founders.contains(half.first().id()) : "the initial leader is no founder";
        return order(side, half, founders, other);
    }

    /** Returns the lasting members of a half, or all if it has none. */
    private List<Contact> voters(List<Contact> members) {
        List<Contact> lasting =
                members.stream().filter(member -> !isEphemeral(member)).toList();
        return lasting.isEmpty() ? members : lasting;
    }

    private boolean isEphemeral(Contact member) {
        return groups.isEphemeral(membership.level(), member.id());
    }

    private static int contactBytes(List<Contact> members) {
        return members.stream().mapToInt(TreeCodec::bytes).max().orElse(1);
    }

    private TreeMessage.Split order(Side side, Half half, Ids founders, Half other) {
        return new TreeMessage.Split(
                membership.level(),
                membership.group(),
                membership.election().term(),
                side,
                half,
                founders,
                other,
                above,
                List.of(),
                null);
    }

    /** Chooses a half's initial leader: this agent, else a deputy, else a voter, else the half's first member. */
    private Contact first(List<Contact> members) {
        return firstNode(groups.self().id(), membership.election().deputies(), members)
                .or(() -> members.stream().filter(this::knowsPeers).findFirst())
                .orElseGet(members::getFirst);
    }

    /** Returns the leader if it is in a half, or else the first deputy that is. */
    static Optional<Contact> firstNode(long leader, Ids deputies, List<Contact> half) {
        return LongStream.concat(LongStream.of(leader), Arrays.stream(deputies.toArray()))
                .boxed()
                .flatMap(id -> half.stream().filter(member -> member.id() == id))
                .findFirst();
    }

    /** Returns whether a member knows its peers. A non-voter in a unit may know only the leader. */
    private boolean knowsPeers(Contact member) {
        return membership.level() == 0 || membership.election().configuration().contains(member.id());
    }

    /**
     * Queues the orders, starting with the initial leaders. The other members relay the order to each other, each to at
     * most {@code relaysMax}. When a unit splits, each half's nodes also get its members' addresses, which they need to
     * request votes.
     */
    void enqueue(OrderQueue queue, int relaysMax) {
        notifyLeader(queue, lower, lowerMembers);
        notifyLeader(queue, upper, upperMembers);
        notifyMembers(queue, lower, lowerMembers, relaysMax);
        notifyMembers(queue, upper, upperMembers, relaysMax);
        notifyNodes(queue, lower, lowerMembers);
        notifyNodes(queue, upper, upperMembers);
    }

    /** Queues the order for a half's initial leader. */
    private static void notifyLeader(OrderQueue queue, TreeMessage.Split order, List<Contact> members) {
        queue.add(order.half().first(), order);
        queueAddresses(queue, order, members, order.half().first());
    }

    /** Queues the member addresses for a half's other nodes. */
    private static void notifyNodes(OrderQueue queue, TreeMessage.Split order, List<Contact> members) {
        order.half().nodes().stream().skip(1).forEach(node -> queueAddresses(queue, order, members, node));
    }

    /** Queues the addresses of a half's members for one node. Applies only to units. */
    private static void queueAddresses(OrderQueue queue, TreeMessage.Split order, List<Contact> members, Contact node) {
        for (int from = 0; order.level() > 0 && from < members.size(); from += TreeMessage.ADDRESS_LIST_MAX) {
            int to = Math.min(members.size(), from + TreeMessage.ADDRESS_LIST_MAX);
            queue.add(node, new TreeMessage.AddressList(order.half().group(), members.subList(from, to)));
        }
    }

    /**
     * Queues the order for the remaining members. Those that do not know their peers accept it only from the leader.
     */
    private void notifyMembers(OrderQueue queue, TreeMessage.Split order, List<Contact> members, int relaysMax) {
        Map<Boolean, List<Contact>> others = members.stream()
                .filter(member -> member.id() != groups.self().id())
                .filter(member -> member.id() != order.half().first().id())
                .collect(Collectors.partitioningBy(this::knowsPeers));
        relay(queue, order, others.getOrDefault(true, List.of()), relaysMax);
        others.getOrDefault(false, List.of()).forEach(member -> queue.add(member, order));
    }

    /** Chooses the relays, preferring the group's nodes because most members know them. */
    private void relay(OrderQueue queue, TreeMessage.Split order, List<Contact> members, int relaysMax) {
        Descriptor group = groups.tree().unit(membership.level());
        List<Contact> ordered = members.stream()
                .sorted(Comparator.comparing(this::isEphemeral)
                        .thenComparing(member -> group == null || group.numberOf(member.id()) < 0))
                .toList();
        int each = 1
                + Math.min(
                        Math.min(relaysMax, TreeMessage.CONTACTS_MAX), TreeCodec.space(order) / contactBytes(members));
        int relays = Math.ceilDiv(ordered.size(), each);
        List<Contact> others = ordered.subList(relays, ordered.size());
        for (int i = 0; i < relays; i++) {
            List<Contact> slice = others.subList(i * others.size() / relays, (i + 1) * others.size() / relays);
            assert slice.size() <= relaysMax : "a relay would drop some of its targets";
            queue.add(ordered.get(i), order.relayedTo(slice));
        }
    }
}
