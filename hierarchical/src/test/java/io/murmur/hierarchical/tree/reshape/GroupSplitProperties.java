package io.murmur.hierarchical.tree.reshape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.reshape.MembersByLocation.Neighbour;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestContext;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * In a split, every member receives the order for its own half exactly once. Some also receive that half's addresses.
 */
class GroupSplitProperties {
    private static final long GROUP = 1_007;
    private static final long INTERVAL = 200 * Swarm.MILLI;

    private static final HierarchySettings SETTINGS = HierarchySettings.lan();

    /**
     * The outcome of a split: the orders that members received, the addresses sent to each, and the number of datagrams
     * that the leader sent.
     */
    private record Outcome(List<Delivery> queue, Map<Long, Set<Long>> addressesSent, int datagrams) {}

    private record Delivery(long member, TreeMessage.Split order, boolean relayed) {}

    /** Agent 0 splits a group or unit. The first voters are its nodes. */
    private static Outcome runSplit(int level, int members, int voters) {
        TestContext bench = new TestContext(1, 1);
        Descriptor group = new Descriptor(
                GROUP,
                level,
                1,
                1,
                IntStream.range(0, Math.min(voters, 16))
                        .mapToObj(Scene::contact)
                        .toList());
        KnownTree tree = new KnownTree(
                Stream.concat(
                                IntStream.range(0, level)
                                        .mapToObj(below -> new Descriptor(50 + below, below, 1, 1, group.nodes())),
                                Stream.of(group))
                        .toList(),
                List.of());
        LocalGroups groups = new LocalGroups(bench.local, SETTINGS, ElectionStore.FORGETFUL, ValueInterner.NONE, tree);
        Ids ids = Ids.of(IntStream.range(0, voters).mapToLong(Scene::id).toArray());
        HardState kept = HardState.fresh(Configuration.founding(ids));
        LocalGroup membership = new LocalGroup(level, GROUP, 0, kept, bench.local, groups, SETTINGS.election(), 50);
        return drain(bench, new GroupSplit(groups, membership, sorted(members), new OrderSignatures(bench.local)));
    }

    @Property
    void oneSignatureCoversEveryFormOfAnOrderAndFitsItsDatagram(
            @ForAll @IntRange(min = 4, max = 200) int members, @ForAll @IntRange(max = 64) int label) {
        TestContext bench = new TestContext(1, 1);
        OrderSignatures signatures = new OrderSignatures(bench.local);
        LocalGroups groups = new LocalGroups(
                bench.local,
                SETTINGS,
                ElectionStore.FORGETFUL,
                ValueInterner.NONE,
                KnownTree.NONE.with(Scene.group(GROUP, 0, 0)).with(Scene.group(GROUP + 1, 1, 0)));
        LocalGroup membership = new LocalGroup(
                0, GROUP, 0, HardState.fresh(Configuration.NONE), bench.local, groups, SETTINGS.election(), 50);
        List<Neighbour> sorted = IntStream.range(0, members)
                .mapToObj(index -> new Contact(Scene.id(index), new Address(1L << 61, index, 7946)))
                .map(member -> new Neighbour(member, new Location(new Zone("z".repeat(label)), member.address())))
                .toList();
        GroupSplit split = new GroupSplit(groups, membership, sorted, signatures);
        for (TreeMessage.Split order : List.of(split.lower(), split.upper())) {
            TreeMessage.OrderSignature signature = Objects.requireNonNull(order.signature());
            assertTrue(
                    TreeCodec.space(order) >= 3 * TreeCodec.bytes(order.half().first()));
            assertTrue(Stream.of(
                            order,
                            order.brief(),
                            order.mirrored(),
                            order.relayedTo(order.other().nodes()))
                    .allMatch(form -> signatures.isValid(form, signature)));
            Ids alone = Ids.of(order.half().first().id());
            assertFalse(signatures.isValid(
                    new TreeMessage.Split(
                            0,
                            GROUP,
                            order.term(),
                            order.side(),
                            order.half(),
                            alone,
                            order.other(),
                            order.above(),
                            List.of(),
                            null),
                    signature));
            assertFalse(signatures.isValid(
                    new TreeMessage.Split(
                            0,
                            GROUP,
                            order.term(),
                            order.side(),
                            order.other(),
                            Ids.NONE,
                            order.half(),
                            order.above(),
                            List.of(),
                            null),
                    signature));
        }
    }

    private static List<Neighbour> sorted(int members) {
        return IntStream.range(0, members)
                .mapToObj(index -> new Neighbour(Scene.contact(index), Location.of(Swarm.member(index))))
                .sorted(Comparator.comparing(Neighbour::location))
                .toList();
    }

    private static Outcome drain(TestContext bench, GroupSplit split) {
        OrderQueue queue = new OrderQueue(bench.local, SETTINGS);
        split.enqueue(queue, SETTINGS.formation().relays());
        for (int i = 0; i < 20; i++) {
            bench.pass(INTERVAL);
            queue.fire();
        }
        List<RecordingHost.Sent> sent = bench.host.takeSent();
        Outcome outcome = new Outcome(new ArrayList<>(), new HashMap<>(), sent.size());
        sent.forEach(datagram -> collect(datagram, outcome));
        return outcome;
    }

    private static void collect(RecordingHost.Sent sent, Outcome into) {
        for (Message message : sent.messages()) {
            Bytes body = ((Message.Extension) message).body();
            if (TreeCodec.read(body) instanceof TreeMessage.Split order) {
                into.queue.add(new Delivery(member(sent), order, false));
                order.relayTo().forEach(to -> into.queue.add(new Delivery(to.id(), order, true)));
            } else if (TreeCodec.read(body) instanceof TreeMessage.AddressList addresses) {
                Set<Long> addressesSent = into.addressesSent.computeIfAbsent(member(sent), _ -> new HashSet<>());
                addresses.members().forEach(member -> addressesSent.add(member.id()));
            }
        }
    }

    private static long member(RecordingHost.Sent sent) {
        return IntStream.range(0, 256)
                .filter(index -> Swarm.address(index).equals(sent.to()))
                .mapToLong(Scene::id)
                .findFirst()
                .orElseThrow();
    }

    @Property(tries = 40)
    void everyFollowerReceivesTheOrderForItsHalfOnce(
            @ForAll @IntRange(min = 0, max = 1) int level,
            @ForAll @IntRange(min = 5, max = 160) int members,
            @ForAll @IntRange(min = 1, max = 128) int voters) {
        List<Delivery> outcome =
                runSplit(level, members, Math.min(members, voters)).queue();
        List<Long> others =
                IntStream.range(1, members).mapToObj(Scene::id).sorted().toList();
        assertEquals(others, outcome.stream().map(Delivery::member).sorted().toList());
        outcome.forEach(delivery -> assertTrue(holds(delivery), "of the half that it is in"));
    }

    private static boolean holds(Delivery delivery) {
        return IntStream.range(0, 256)
                .filter(index -> Scene.id(index) == delivery.member())
                .allMatch(index -> delivery.order().side().holds(Location.of(Swarm.member(index))));
    }

    /** A non-voter in a unit knows only the leader, and accepts the order from no other member. */
    @Property(tries = 40)
    void inAUnitOnlyVotersReceiveRelayedOrders(
            @ForAll @IntRange(min = 5, max = 160) int members, @ForAll @IntRange(min = 1, max = 128) int voters) {
        List<Long> voting = IntStream.range(0, voters).mapToObj(Scene::id).toList();
        runSplit(1, members, Math.min(members, voters)).queue().stream()
                .filter(Delivery::relayed)
                .forEach(delivery -> assertTrue(voting.contains(delivery.member())));
    }

    @Property(tries = 40)
    void relaysBoundTheLeadersDatagramsInASplit(@ForAll @IntRange(min = 129, max = 160) int members) {
        int most = members / (1 + SETTINGS.formation().relays()) + 4;
        assertTrue(runSplit(0, members, 128).datagrams() <= most);
    }

    /** A half's node may have to lead it, and so must be able to reach its members. */
    @Property(tries = 40)
    void theNodesOfEachHalfOfAUnitReceiveItsAddresses(
            @ForAll @IntRange(min = 5, max = 160) int members, @ForAll @IntRange(min = 1, max = 128) int voters) {
        Outcome outcome = runSplit(1, members, Math.min(members, voters));
        for (Delivery delivery : outcome.queue()) {
            for (Contact node : delivery.order().half().nodes()) {
                boolean itself = node.id() == Scene.id(0); // the leader already knows them
                assertTrue(itself
                        || outcome.addressesSent()
                                .getOrDefault(node.id(), Set.of())
                                .contains(delivery.member()));
            }
        }
    }
}
