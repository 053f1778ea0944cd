package io.murmur.telemetry.metric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.agent.SwarmLeader;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.election.ElectionState;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.telemetry.EventSamples;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Only a few members report a death, but more than one. */
public class AgentSnapshotTest {
    private static final long GROUP = 77;
    private static final long LEASE_ENDS = 1_000;

    public static Member member(long id, Status status) {
        return new Member(id, EventSamples.ADDRESS, 0, status, "agent-" + id);
    }

    /** Returns members 1 to {@code size}, with the given ids dead. */
    private static Roster roster(int size, List<Long> dead) {
        return Roster.of(LongStream.rangeClosed(1, size)
                .mapToObj(id -> member(id, dead.contains(id) ? Status.DEAD : Status.ALIVE))
                .toList());
    }

    private static TreeView leading(long leaseEnds) {
        TreeView.GroupView membership = new TreeView.GroupView(
                0, GROUP, ElectionState.LEADER, 5, 6, true, leaseEnds, Ids.NONE, 6, Summary.NONE);
        return new TreeView(KnownTree.NONE, List.of(membership), 0, SwarmLeader.NONE, List.of(), false);
    }

    private static AgentSnapshot of(long self, Roster roster, @Nullable TreeView tree, long now) {
        return AgentSnapshot.of(self, State.empty(Limits.DEFAULT), roster, tree, now);
    }

    private static List<Long> reporters(Roster roster) {
        List<Long> named = new ArrayList<>();
        for (long self = 1; self <= roster.size(); self++) {
            if (!of(self, roster, null, 0).dead().isEmpty()) {
                named.add(self);
            }
        }
        return named;
    }

    @Test
    void theThreeLiveMembersWithTheLowestIdsReportTheDead() {
        assertEquals(List.of(2L, 3L, 5L), reporters(roster(7, List.of(1L, 4L))));
        assertEquals(List.of(), reporters(roster(7, List.of())));
    }

    @Test
    void anEphemeralMemberIsNeitherReportedNorAReporter() {
        long marked = Member.following(0, true);
        Roster roster = roster(6, List.of(6L))
                .with(member(1, Status.ALIVE).with(marked, Status.ALIVE))
                .with(member(2, Status.DEAD).with(marked, Status.DEAD));
        assertEquals(List.of(3L, 4L, 5L), reporters(roster));
        assertEquals(List.of(member(6, Status.DEAD)), of(3, roster, null, 0).dead());
    }

    @Test
    void aLeaderReportsTheDeadWhileItsLeaseIsValid() {
        Roster roster = roster(6, List.of(2L));
        AgentSnapshot leads = of(6, roster, leading(LEASE_ENDS), LEASE_ENDS - 1);
        assertEquals(List.of(member(2, Status.DEAD)), leads.dead());
        assertEquals(new AgentSnapshot.Group(GROUP, true, List.of(new AgentSnapshot.Term(0, GROUP, 5))), leads.group());

        AgentSnapshot after = of(6, roster, leading(LEASE_ENDS), LEASE_ENDS);
        assertEquals(List.of(), after.dead());
        assertEquals(new AgentSnapshot.Group(GROUP, true, List.of()), after.group());
    }

    @Test
    void namesAtMostTenDeadMembersButCountsAll() {
        Roster roster = roster(40, LongStream.rangeClosed(10, 39).boxed().toList());
        AgentSnapshot snapshot = of(1, roster, null, 0);
        assertEquals(
                LongStream.rangeClosed(10, 19).boxed().toList(),
                snapshot.dead().stream().map(Member::id).toList());
        assertEquals(30, snapshot.members().get(Status.DEAD));
        assertNull(snapshot.group());
    }
}
