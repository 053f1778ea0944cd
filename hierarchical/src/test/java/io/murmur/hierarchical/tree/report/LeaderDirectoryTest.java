package io.murmur.hierarchical.tree.report;

import static io.murmur.hierarchical.testing.Scene.group;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestContext;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a leader lists, and how many members it updates per interval. Agent 0's send limit is 100 datagrams. */
class LeaderDirectoryTest {
    private static final HierarchySettings SETTINGS = HierarchySettings.lan();
    private static final long GROUP = 60;
    private static final int MEMBERS = 90;

    private final TestContext bench = new TestContext(1, MEMBERS);
    private final KnownTree tree = new KnownTree(List.of(group(GROUP, 0, 0), group(61, 1, 0)), List.of());
    private final LocalGroups groups =
            new LocalGroups(bench.local, SETTINGS, ElectionStore.FORGETFUL, ValueInterner.NONE, tree);
    private final DirectorySync sync = new DirectorySync(bench.local, groups, SETTINGS);
    private final HardState kept = HardState.fresh(Configuration.founding(Ids.of(Scene.id(0))));
    private final LocalGroup membership =
            new LocalGroup(0, GROUP, 0, kept, bench.local, groups, SETTINGS.election(), 50);

    /** Delivers an outdated report from every member. Returns the number of responses. */
    private long updated() {
        bench.host.takeSent();
        IntStream.range(1, MEMBERS).forEach(this::report);
        return bench.host.takeSent().size();
    }

    private void report(int member) {
        TreeMessage.Report report = new TreeMessage.Report(
                0,
                GROUP,
                0,
                null,
                new Summary(1, 0, 0, 0, 0, 0, 1, false),
                0,
                groups.tree().replicatedDigest(0, Scene.id(member)));
        Reply reply = new Reply().reset(bench.local, Swarm.address(member), Scope.GROUP);
        sync.leaderDirectory().respond(membership, report, Scene.id(member), 1, false, reply);
        reply.flush();
    }

    private void send(int datagrams) {
        IntStream.range(0, datagrams)
                .forEach(i -> bench.local.send(Swarm.address(MEMBERS + i), new Message.Join(Swarm.member(0))));
    }

    /** No report of the leader's own half does this, and the other half may be in another unit by then. */
    @Test
    void unlistsThePredecessorOfItsOwnGroup() {
        long split = 59;
        groups.tree(tree.with(Directory.of(61, 1, List.of(group(split, 0, 0)))));
        groups.enter(GROUP, bench.local.roster(), split, kept.configuration());
        groups.enterUnit(1, 61, 0, kept.configuration());

        sync.leaderDirectory()
                .describe(Objects.requireNonNull(groups.at(1)), new Summaries(bench.local, groups, SETTINGS));

        assertEquals(
                List.of(Directory.of(61, 1, List.of(group(GROUP, 0, 0))).digest()),
                groups.tree().directories().stream().map(Directory::digest).toList());
    }

    @Test
    void updatesMembersUpToHalfOfTheSendLimit() {
        assertEquals(50, updated());
    }

    @Test
    void updatesAMinimumEvenBeyondHalfOfTheSendLimit() {
        send(60);
        assertEquals(HierarchySettings.UPDATES_PER_INTERVAL, updated());
    }

    /** Admission is random, because the previous interval was overloaded. */
    @Test
    void staysWithinHalfOfTheSendLimitUnderSustainedLoad() {
        updated();
        bench.pass(SETTINGS.intervalNanos());
        long updated = updated();
        assertTrue(updated > 25 && updated <= 50, updated + " updated");
    }
}
