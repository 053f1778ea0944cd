package io.murmur.hierarchical.tree.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestContext;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Agent 0 is in a distant group. Only the member that it probed may refer it to another. */
class GroupFinderTest {
    private static final int TICKS_MAX = 100;
    private static final Contact LEADER = contact(1);
    /** The only member that is probed, because the leader is skipped. */
    private static final Contact GUIDE = contact(2);

    private static final Contact OUTSIDER = contact(9);
    private static final Contact NEARER = contact(20);
    private static final TreeMessage.Referral REFERRAL = new TreeMessage.Referral(1, List.of(NEARER));

    private final TestContext bench = new TestContext(1, 4);
    private final LocalGroups groups = new LocalGroups(
            bench.local,
            HierarchySettings.lan(),
            ElectionStore.FORGETFUL,
            ValueInterner.NONE,
            KnownTree.NONE.with(new Descriptor(60, 0, 4, 2, List.of(LEADER, GUIDE))));
    private final GroupFinder finder = new GroupFinder(
            bench.local, groups, FormationSettings.lan(), new GroupMoves(bench.local, HierarchySettings.lan(), groups));

    private static Contact contact(int index) {
        return new Contact(Swarm.member(index).id(), Swarm.address(index));
    }

    private void probe() {
        for (int tick = 0; tick < TICKS_MAX; tick++) {
            finder.probe();
            if (bench.host.takeSent().stream().anyMatch(sent -> sent.to().equals(GUIDE.address()))) {
                return;
            }
        }
        throw new AssertionError("no probe was sent");
    }

    /** Returns how many of 100 requests in 10 s get an offer. All must get a response. */
    private long admitted(GroupFinder responder, long lagNanos) {
        bench.host.lagNanos(lagNanos);
        for (int request = 0; request < 100; request++) {
            bench.pass(100 * Swarm.MILLI);
            Reply reply = new Reply().reset(bench.local, OUTSIDER.address(), Scope.SWARM);
            responder.onSeek(new TreeMessage.Seek(OUTSIDER, Swarm.member(9).zone()), reply);
            reply.flush();
        }
        List<Message> responses = bench.host.takeSent().stream()
                .flatMap(sent -> sent.messages().stream())
                .toList();
        assertEquals(100, responses.size());
        Message wait = TreeCodec.wrap(new TreeMessage.Referral(0, List.of()));
        return responses.stream().filter(response -> !response.equals(wait)).count();
    }

    @Test
    void aNearlyFullGroupIsPacedAtTheSlightestLateness() {
        GroupFinder full = new GroupFinder(
                bench.local,
                groups,
                TreeSettings.withGroups(4, 2).formation(),
                new GroupMoves(bench.local, HierarchySettings.lan(), groups));
        assertEquals(100, admitted(full, 0));
        assertEquals(25, admitted(full, 100 * Swarm.MILLI));
    }

    @Test
    void aLargeGroupThatBacksOffAdmitsOneNewcomerInHalfAMinute() {
        TestContext large = new TestContext(1, 40);
        large.host.lagNanos(Swarm.SECOND);
        int admitted = 0;
        for (int second = 0; second < 80; second++) {
            large.pass(Swarm.SECOND);
            if (large.local.mayAdmit(false)) {
                large.local.onArrival();
                admitted++;
            }
        }
        assertEquals(3, admitted);
    }

    @Test
    void theLaterAMemberRunsTheFewerNewcomersItAdmitsButNeverNone() {
        assertEquals(100, admitted(finder, 100 * Swarm.MILLI));
        assertEquals(10, admitted(finder, 350 * Swarm.MILLI));
        assertEquals(2, admitted(finder, 60 * Swarm.SECOND));
    }

    @Test
    void ignoresAnUnsolicitedReferral() {
        assertEquals(List.of(), finder.nearer(REFERRAL, GUIDE.id()));
    }

    @Test
    void acceptsTheProbedMembersReferralOnce() {
        probe();
        assertEquals(List.of(NEARER), finder.nearer(REFERRAL, GUIDE.id()));
        assertEquals(List.of(), finder.nearer(REFERRAL, GUIDE.id()));
    }

    @Test
    void aThirdPartyReferralIsIgnoredAndLeavesTheProbeOpen() {
        probe();
        assertTrue(finder.nearer(REFERRAL, OUTSIDER.id()).isEmpty());
        assertEquals(List.of(NEARER), finder.nearer(REFERRAL, GUIDE.id()));
    }
}
