package io.murmur.hierarchical.reshape;

import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.reshape.MembersByLocation.Neighbour;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Side;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.hierarchical.wire.TreeMessage.Founding.Half;
import io.murmur.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The plan by which a leader splits its group in two: the halves, and the way in which each member is told. Neighbours
 * in the network stay together.
 */
final class GroupSplit {
    private final LocalGroups groups;
    private final LocalGroup membership;
    private final List<Contact> below;
    private final List<Contact> beyond;
    private final Descriptor above;
    private final TreeMessage.Founding lower;
    private final TreeMessage.Founding upper;

    /**
     * Plans the split of a group that this agent leads.
     *
     * @param sorted its members in the order of their locations
     */
    GroupSplit(LocalGroups groups, LocalGroup membership, List<Neighbour> sorted) {
        this.groups = groups;
        this.membership = membership;
        int border = MembersByLocation.border(sorted);
        List<Contact> members = sorted.stream().map(Neighbour::contact).toList();
        this.below = members.subList(0, border);
        this.beyond = members.subList(border, members.size());
        this.above = aboveBoth();
        Side side = new Side(sorted.get(border).location(), false);
        Half first = half(side, below);
        Half second = half(side.opposite(), beyond);
        this.lower = founding(side, first, below, second);
        this.upper = founding(side.opposite(), second, beyond, first);
    }

    // --- the halves ------------------------------------------------------------------------------------------------

    /** Returns the order for the members on the lower side. */
    TreeMessage.Founding lower() {
        return lower;
    }

    /** Returns the order for the members on the upper side. */
    TreeMessage.Founding upper() {
        return upper;
    }

    /** Returns the unit of both halves: that of the group, or a new one if there was none. */
    Descriptor above() {
        return above;
    }

    /** Returns how many members the group had. */
    int size() {
        return below.size() + beyond.size();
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
        Contact first = first(members);
        List<Contact> nodes = Stream.concat(
                        Stream.of(first), members.stream().filter(member -> member.id() != first.id() && knows(member)))
                .limit(Descriptor.BRIEF_NODES)
                .toList();
        return new Half(SplitMix64.next(membership.group() + SplitMix64.next(turn)) | 1, nodes);
    }

    private TreeMessage.Founding founding(Side side, Half half, List<Contact> members, Half other) {
        Ids founders = Ids.of(LongStream.concat(
                        LongStream.of(half.first().id()), members.stream().mapToLong(Contact::id))
                .distinct()
                .limit(TreeMessage.FOUNDERS_MAX)
                .sorted()
                .toArray());
        return new TreeMessage.Founding(
                membership.level(),
                membership.group(),
                membership.election().term(),
                side,
                half,
                founders,
                other,
                above,
                List.of());
    }

    /**
     * Returns the first leader of a half. This agent leads its own half on. The other half gets the first deputy that
     * is in it, or else any member.
     */
    private Contact first(List<Contact> members) {
        LongStream named = LongStream.concat(
                LongStream.of(groups.self().id()),
                Arrays.stream(membership.election().deputies().toArray()));
        return named.boxed()
                .flatMap(id -> members.stream().filter(member -> member.id() == id))
                .findFirst()
                .orElseGet(members::getFirst);
    }

    /**
     * Returns whether a member knows the others. In a unit, a member without a vote knows hardly anybody but the
     * leader.
     */
    private boolean knows(Contact member) {
        return membership.level() == 0 || membership.election().configuration().contains(member.id());
    }

    // --- the way to each member ------------------------------------------------------------------------------------

    /**
     * Queues the orders. The first leaders of the halves come first. Other members get the order from each other, and
     * each of them relays it to at most {@code relaysMax}. The first leader and the nodes of a half of a unit also get
     * the addresses of all its members, since they may have to ask them for votes.
     */
    void tell(OrderQueue queue, int relaysMax) {
        instruct(queue, lower, below);
        instruct(queue, upper, beyond);
        spread(queue, lower, below, relaysMax);
        spread(queue, upper, beyond, relaysMax);
        acquaint(queue, lower, below);
        acquaint(queue, upper, beyond);
    }

    /** Tells the first leader of a half. */
    private static void instruct(OrderQueue queue, TreeMessage.Founding order, List<Contact> members) {
        queue.add(order.half().first(), order);
        call(queue, order, members, order.half().first());
    }

    /** Tells the other nodes of a half where its members are. */
    private static void acquaint(OrderQueue queue, TreeMessage.Founding order, List<Contact> members) {
        order.half().nodes().stream().skip(1).forEach(node -> call(queue, order, members, node));
    }

    /** Tells one node of a half of a unit where all its members are. */
    private static void call(OrderQueue queue, TreeMessage.Founding order, List<Contact> members, Contact node) {
        for (int from = 0; order.level() > 0 && from < members.size(); from += TreeMessage.ROLL_MAX) {
            int to = Math.min(members.size(), from + TreeMessage.ROLL_MAX);
            queue.add(node, new TreeMessage.Roll(order.half().group(), members.subList(from, to)));
        }
    }

    /** Tells the others. A member that knows nobody takes the order only from the leader. */
    private void spread(OrderQueue queue, TreeMessage.Founding order, List<Contact> members, int relaysMax) {
        Map<Boolean, List<Contact>> others = members.stream()
                .filter(member -> member.id() != groups.self().id())
                .filter(member -> member.id() != order.half().first().id())
                .collect(Collectors.partitioningBy(this::knows));
        relay(queue, order, others.getOrDefault(true, List.of()), relaysMax);
        others.getOrDefault(false, List.of()).forEach(member -> queue.add(member, order));
    }

    /** Chooses the members that relay the order. Nodes of the group come first, since most members know them. */
    private void relay(OrderQueue queue, TreeMessage.Founding order, List<Contact> members, int relaysMax) {
        Descriptor group = groups.tree().unit(membership.level());
        List<Contact> ordered = members.stream()
                .sorted(Comparator.comparing(member -> group == null || group.numberOf(member.id()) < 0))
                .toList();
        int each = 1 + Math.min(relaysMax, TreeCodec.relays(order));
        int relays = Math.ceilDiv(ordered.size(), each);
        List<Contact> others = ordered.subList(relays, ordered.size());
        for (int i = 0; i < relays; i++) {
            List<Contact> slice = others.subList(i * others.size() / relays, (i + 1) * others.size() / relays);
            queue.add(ordered.get(i), order.relayedTo(slice));
        }
    }
}
