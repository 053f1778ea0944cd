package io.murmur.hierarchical.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionWriter;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Agent 0 at a chosen position in a tree. The test plays all other agents. */
public final class Scene {
    public static final long GROUP = 1_007;
    public static final long UNIT = 2_001;
    /** The leader of the agent's group, and the leaders of the other groups in its unit. */
    public static final int LEADER = 1;

    public static final int UNIT_LEADER = 20;
    public static final int UNIT_MEMBER = 30;
    /** An agent that agent 0 does not know. */
    public static final int OUTSIDER = 99;

    private static final long SECOND = 1_000_000_000L;

    public final Rig rig;
    private final Hierarchy[] hierarchy = new Hierarchy[1];

    /** The agent's observable state. */
    private record Snapshot(TreeView view, Roster roster) {}

    private Scene(int members, KnownTree tree, List<Address> seeds) {
        this(members, tree, SeedList.of(seeds));
    }

    private Scene(int members, KnownTree tree, SeedList seeds) {
        this(members, tree, seeds, ElectionStore.FORGETFUL);
    }

    private Scene(int members, KnownTree tree, SeedList seeds, ElectionStore store) {
        rig = new Rig(
                members,
                Settings.lan(),
                local -> hierarchy[0] =
                        new Hierarchy(local, HierarchySettings.lan(), tree, store, ValueInterner.NONE, null),
                seeds);
    }

    /** A follower in a group of four, within a unit of three groups. */
    public static Scene follower() {
        List<Descriptor> groups =
                List.of(group(GROUP, 0, LEADER, 0), group(GROUP + 1, 0, UNIT_LEADER), group(GROUP + 2, 0, UNIT_MEMBER));
        KnownTree tree = new KnownTree(
                List.of(groups.getFirst(), group(UNIT, 1, UNIT_LEADER, LEADER)),
                List.of(Directory.of(UNIT, 1, groups)));
        Scene scene = new Scene(4, tree, List.of());
        scene.heartbeat(GROUP, LEADER, 0, 1, 2, 3);
        assertEquals(id(LEADER), scene.view().memberships().getFirst().leader());
        return scene;
    }

    /** The leader and only member of a group, within a unit of three that {@link #UNIT_LEADER} leads. */
    public static Scene leader() {
        List<Descriptor> groups =
                List.of(group(GROUP, 0, 0), group(GROUP + 1, 0, UNIT_LEADER), group(GROUP + 2, 0, UNIT_MEMBER));
        KnownTree tree = new KnownTree(
                List.of(groups.getFirst(), group(UNIT, 1, 0, UNIT_LEADER)), List.of(Directory.of(UNIT, 1, groups)));
        Scene scene = new Scene(1, tree, List.of());
        scene.rig.run(3 * SECOND);
        scene.heartbeat(UNIT, UNIT_LEADER, 0, UNIT_LEADER, UNIT_MEMBER);
        assertEquals(id(UNIT_LEADER), scene.view().memberships().get(1).leader());
        return scene;
    }

    /** The leader and only member of a separate tree, with one seed. */
    public static Scene top(int seed) {
        KnownTree tree = new KnownTree(List.of(group(GROUP, 0, 0)), List.of());
        Scene scene = new Scene(1, tree, List.of(Swarm.address(seed)));
        scene.rig.run(3 * SECOND);
        assertEquals(id(0), scene.view().memberships().getFirst().leader());
        return scene;
    }

    /** An agent that is searching for a group, with one seed. */
    public static Scene seeker(int seed) {
        Scene scene = new Scene(1, KnownTree.NONE, List.of(Swarm.address(seed)));
        scene.rig.run(SECOND / 2);
        return scene;
    }

    /** An agent that has just started without a group. */
    public static Scene started(SeedList seeds) {
        return new Scene(1, KnownTree.NONE, seeds);
    }

    /** An agent that has just restarted in its persisted group. */
    public static Scene resumed(SeedList seeds) {
        return new Scene(1, KnownTree.NONE, seeds, new ElectionStore() {
            @Override
            public long group() {
                return GROUP;
            }
        });
    }

    /** An agent that has just started alone, without seeds, on this disk. */
    public static Scene restarted(KnownTree tree, ElectionStore store) {
        return new Scene(1, tree, SeedList.of(List.of()), store);
    }

    /** A member of a leaderless group of four. It knows a node of the parent unit, and a seed. */
    public static Scene orphan(int seed) {
        KnownTree tree = new KnownTree(List.of(group(GROUP, 0, LEADER, 0), group(UNIT, 1, UNIT_MEMBER)), List.of());
        return new Scene(4, tree, List.of(Swarm.address(seed)));
    }

    public static long id(int index) {
        return Swarm.member(index).id();
    }

    public static Contact contact(int index) {
        return new Contact(id(index), Swarm.address(index));
    }

    /** A group with these nodes. */
    public static Descriptor group(long id, int level, int... nodes) {
        return new Descriptor(
                id, level, 1, 1, IntStream.of(nodes).mapToObj(Scene::contact).toList());
    }

    public TreeView view() {
        return hierarchy[0].view();
    }

    /** Returns the group at a level, or 0 if the agent has none there. */
    public long group(int level) {
        return view().memberships().size() > level
                ? view().memberships().get(level).group()
                : 0;
    }

    /** Delivers a leader's heartbeat with this configuration. */
    public void heartbeat(long group, int from, int... members) {
        Ids ids = Ids.of(IntStream.of(members).mapToLong(Scene::id).toArray()).sorted();
        receive(
                from,
                new ElectionMessage.Heartbeat(
                        group, 9, id(from), Slice.NONE, 1, SECOND, 1, Ids.NONE, Electorate.of(ids)));
    }

    private void receive(int from, ElectionMessage message) {
        receive(from, Bytes.of(ElectionWriter.write(message)));
    }

    /** Returns the hard state of the agent's elections, by group. */
    public Map<Long, HardState> kept() {
        return hierarchy[0].hardStates();
    }

    /** Returns the tree messages that the agent sent to another. */
    public List<TreeMessage> sentTo(int index) {
        return rig.sentTo(Swarm.address(index)).stream()
                .filter(Message.Extension.class::isInstance)
                .map(message -> TreeCodec.read(((Message.Extension) message).body()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Delivers a message from a sender that claims to be in the agent's group. */
    public void receive(int from, TreeMessage message) {
        receive(from, TreeCodec.write(message));
    }

    private void receive(int from, Bytes body) {
        rig.receive(from, Datagram.from(id(from), new Message.Extension(body)).withGroup(group(0), Scope.GROUP));
    }

    /** Asserts that a message is rejected for this reason, and has no other effect. */
    public void assertRejects(TreeEvent.Reason reason, int from, Bytes body) {
        Snapshot before = snapshot();
        rig.sent();
        rig.events(TreeEvent.class);
        receive(from, body);
        assertEquals(List.of(new TreeEvent.Rejected(id(from), reason)), rig.events(TreeEvent.class));
        assertEquals(before, snapshot());
        assertEquals(List.of(), rig.sent());
    }

    public void assertRejects(TreeEvent.Reason reason, int from, TreeMessage message) {
        assertRejects(reason, from, TreeCodec.write(message));
    }

    private Snapshot snapshot() {
        return new Snapshot(view(), rig.agent().roster());
    }
}
