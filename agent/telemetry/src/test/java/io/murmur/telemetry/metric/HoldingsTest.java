package io.murmur.telemetry.metric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.election.ElectionState;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.tree.Summary;
import io.murmur.hierarchical.wire.Ids;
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

/** Few members report a death, but enough of them. */
public class HoldingsTest {
    private static final long GROUP = 77;
    private static final long LEASE_ENDS = 1_000;

    public static Member member(long id, Status status) {
        return new Member(id, EventSamples.ADDRESS, 0, status, "agent-" + id);
    }

    /** Members from 1 on, of which these are dead. */
    private static Roster roster(int size, List<Long> dead) {
        return Roster.of(LongStream.rangeClosed(1, size)
                .mapToObj(id -> member(id, dead.contains(id) ? Status.DEAD : Status.ALIVE))
                .toList());
    }

    private static TreeView leading(long leaseEnds) {
        TreeView.GroupView seat = new TreeView.GroupView(
                0, GROUP, ElectionState.LEADER, 5, 6, true, leaseEnds, Ids.NONE, 6, Summary.NONE);
        return new TreeView(KnownTree.NONE, List.of(seat), 0);
    }

    private static Holdings of(long self, Roster roster, @Nullable TreeView tree, long now) {
        return Holdings.of(self, State.empty(Limits.DEFAULT), roster, tree, now);
    }

    private static List<Long> witnesses(Roster roster) {
        List<Long> named = new ArrayList<>();
        for (long self = 1; self <= roster.size(); self++) {
            if (!of(self, roster, null, 0).dead().isEmpty()) {
                named.add(self);
            }
        }
        return named;
    }

    @Test
    void theThreeLiveMembersWithTheLeastIdsNameTheDead() {
        assertEquals(List.of(2L, 3L, 5L), witnesses(roster(7, List.of(1L, 4L))));
        assertEquals(List.of(), witnesses(roster(7, List.of())));
    }

    @Test
    void aLeaderNamesTheDeadWhateverItsIdAsLongAsItsLeaseRuns() {
        Roster roster = roster(6, List.of(2L));
        Holdings leads = of(6, roster, leading(LEASE_ENDS), LEASE_ENDS - 1);
        assertEquals(List.of(member(2, Status.DEAD)), leads.dead());
        assertEquals(new Holdings.Group(GROUP, true, List.of(new Holdings.Term(0, GROUP, 5))), leads.group());

        Holdings after = of(6, roster, leading(LEASE_ENDS), LEASE_ENDS);
        assertEquals(List.of(), after.dead());
        assertEquals(new Holdings.Group(GROUP, true, List.of()), after.group());
    }

    @Test
    void ofManyDeadTenAreNamedAndAllAreCounted() {
        Roster roster = roster(40, LongStream.rangeClosed(10, 39).boxed().toList());
        Holdings held = of(1, roster, null, 0);
        assertEquals(
                LongStream.rangeClosed(10, 19).boxed().toList(),
                held.dead().stream().map(Member::id).toList());
        assertEquals(30, held.members().get(Status.DEAD));
        assertNull(held.group());
    }
}
