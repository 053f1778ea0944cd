package io.murmur.hierarchical.agent;

import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.LEADER;
import static io.murmur.hierarchical.testing.Scene.OUTSIDER;
import static io.murmur.hierarchical.testing.Scene.UNIT;
import static io.murmur.hierarchical.testing.Scene.UNIT_LEADER;
import static io.murmur.hierarchical.testing.Scene.UNIT_MEMBER;
import static io.murmur.hierarchical.testing.Scene.contact;
import static io.murmur.hierarchical.testing.Scene.group;
import static io.murmur.hierarchical.testing.Scene.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.group.TreeEvent.Reason;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.hierarchical.tree.wire.TreeMessage.Split.Half;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent accepts tree messages only from authorised senders. A rejected message emits an event and has no effect. */
class HostileHierarchyTest {
    private static final long FOUNDED = 5_001;
    private static final int PEER = 3;

    /** The receiver is in the new group, because every agent's address is above the pivot. */
    private static TreeMessage.Split split(int level, long group, long founded, int aboveLevel) {
        return new TreeMessage.Split(
                level,
                group,
                9,
                new Side(Location.of(Swarm.member(0)), true),
                new Half(founded, List.of(contact(0))),
                Ids.of(id(0)),
                new Half(FOUNDED + 1, List.of(contact(1))),
                group(UNIT + 7, aboveLevel, OUTSIDER),
                List.of(),
                null);
    }

    private static TreeMessage.Merge merge(long group, int level) {
        return new TreeMessage.Merge(group, 9, group(FOUNDED, level, OUTSIDER), null);
    }

    private static TreeMessage.Report report(int level, long group, Descriptor self, int live, int groups) {
        return new TreeMessage.Report(level, group, 0, self, new Summary(live, groups, 0, 0, 0, 0, 1, false), 1, 1);
    }

    private static TreeMessage.Report report(long group, int live) {
        return new TreeMessage.Report(0, group, 0, null, new Summary(live, 0, 0, 0, 0, 0, 1, false), 1, 1);
    }

    private static TreeMessage.Discovery discovery(int size, Descriptor... chain) {
        return new TreeMessage.Discovery(false, size, List.of(chain));
    }

    // --- orders ---------------------------------------------------------------------------------------------------

    @Test
    void onlyAGroupMemberCanSplitTheGroup() {
        Scene scene = Scene.follower();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, split(0, GROUP, FOUNDED, 1));
        scene.assertRejects(Reason.STRANGER, UNIT_LEADER, split(0, GROUP, FOUNDED, 1));
        scene.receive(PEER, split(0, GROUP, FOUNDED, 1));
        assertEquals(FOUNDED, scene.group(0));
    }

    @Test
    void onlyAUnitMemberCanSplitTheUnit() {
        Scene scene = Scene.leader();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, split(1, UNIT, FOUNDED, 2));
        scene.receive(UNIT_MEMBER, split(1, UNIT, FOUNDED, 2));
        assertEquals(FOUNDED, scene.group(1));
    }

    @Test
    void rejectsOrdersForOtherGroups() {
        Scene scene = Scene.follower();
        scene.assertRejects(Reason.FOREIGN_GROUP, LEADER, split(0, GROUP + 1, FOUNDED, 1));
        scene.assertRejects(Reason.FOREIGN_GROUP, LEADER, split(1, GROUP, FOUNDED, 2));
        scene.assertRejects(Reason.FOREIGN_GROUP, LEADER, merge(GROUP + 1, 0));
        scene.assertRejects(Reason.FOREIGN_GROUP, LEADER, merge(GROUP, 1));
    }

    @Test
    void rejectsInconsistentOrdersEvenFromTheLeader() {
        Scene scene = Scene.follower();
        scene.assertRejects(Reason.DOES_NOT_ADD_UP, LEADER, split(0, GROUP, 0, 1));
        scene.assertRejects(Reason.DOES_NOT_ADD_UP, LEADER, split(0, GROUP, GROUP, 1));
        scene.assertRejects(Reason.DOES_NOT_ADD_UP, LEADER, split(0, GROUP, FOUNDED, 0));
        scene.assertRejects(
                Reason.DOES_NOT_ADD_UP, LEADER, new TreeMessage.Merge(GROUP, 9, group(GROUP, 0, LEADER), null));
    }

    @Test
    void ignoresADuplicateOrder() {
        Scene scene = Scene.follower();
        scene.receive(PEER, split(0, GROUP, FOUNDED, 1));
        scene.rig.events(TreeEvent.class);
        scene.receive(OUTSIDER, split(0, GROUP, FOUNDED, 1));
        assertEquals(List.of(), scene.rig.events(TreeEvent.class));
        assertEquals(FOUNDED, scene.group(0));
    }

    @Test
    void aFollowerAcceptsAMergeOnlyFromAGroupMember() {
        Scene scene = Scene.follower();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, merge(GROUP, 0));
        // the unit's leader can order only group leaders
        scene.assertRejects(Reason.STRANGER, UNIT_LEADER, merge(GROUP, 0));
        scene.receive(LEADER, merge(GROUP, 0));
        assertEquals(0, scene.group(0));
    }

    @Test
    void aLeaderAcceptsAMergeFromOutsideOnlyFromTheParentLeader() {
        Scene scene = Scene.leader();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, merge(GROUP, 0));
        scene.assertRejects(Reason.STRANGER, UNIT_MEMBER, merge(GROUP, 0));
        scene.receive(UNIT_LEADER, merge(GROUP, 0));
        assertEquals(0, scene.group(0));
    }

    @Test
    void onlyAUnitMemberCanMergeTheUnit() {
        Scene scene = Scene.leader();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, merge(UNIT, 1));
        scene.receive(UNIT_MEMBER, merge(UNIT, 1));
        assertEquals(FOUNDED, scene.group(1));
    }

    // --- the tree --------------------------------------------------------------------------------------------------

    @Test
    void acceptsDiscoveryOnlyFromANodeOfThatTreeOrAsAResponse() {
        Descriptor[] chain = {group(FOUNDED, 0, UNIT_LEADER), group(UNIT, 1, UNIT_LEADER, UNIT_MEMBER)};
        TreeMessage.Discovery response = new TreeMessage.Discovery(true, 2, List.of(chain));
        Scene scene = Scene.top(77);
        scene.assertRejects(Reason.STRANGER, OUTSIDER, discovery(2, chain));
        scene.assertRejects(Reason.STRANGER, OUTSIDER, response);
        scene.assertRejects(Reason.STRANGER, 77, discovery(2, chain));
        scene.receive(UNIT_LEADER, discovery(2, chain));
        assertEquals(UNIT, scene.view().group(1).group());
        Scene asks = Scene.top(77);
        asks.receive(77, response);
        assertEquals(UNIT, asks.view().group(1).group());
    }

    @Test
    void doesNotMergeIntoATreeThatClaimsAnOversizedGroup() {
        Scene scene = Scene.top(77);
        scene.receive(UNIT_LEADER, discovery(Integer.MAX_VALUE, group(GROUP - 1, 0, UNIT_LEADER)));
        assertEquals(GROUP, scene.group(0));
        scene.receive(UNIT_LEADER, discovery(3, group(GROUP - 1, 0, UNIT_LEADER)));
        assertNotEquals(GROUP, scene.group(0));
    }

    @Test
    void acceptsTreeUpdatesOnlyFromItsLeader() {
        Scene scene = Scene.follower();
        for (int from : new int[] {OUTSIDER, PEER, UNIT_LEADER}) {
            scene.assertRejects(
                    Reason.NOT_THE_LEADER, from, new TreeMessage.Above(2, 2, true, group(UNIT + 1, 1, from)));
            scene.assertRejects(Reason.NOT_THE_LEADER, from, new TreeMessage.Index(1, UNIT, List.of(1L)));
            scene.assertRejects(
                    Reason.NOT_THE_LEADER,
                    from,
                    new TreeMessage.Absent(1, UNIT, List.of(new MissingGroup(FOUNDED, 1))));
            scene.assertRejects(
                    Reason.NOT_THE_LEADER,
                    from,
                    new TreeMessage.Listing(1, UNIT, List.of(group(FOUNDED, 0, OUTSIDER))));
        }
        scene.receive(LEADER, new TreeMessage.Above(1, 1, true, group(UNIT + 1, 1, LEADER)));
        assertEquals(UNIT + 1, scene.view().group(1).group());
    }

    @Test
    void clampsAMissingGroupsTimeToNow() {
        Scene scene = Scene.follower();
        scene.receive(LEADER, new TreeMessage.Absent(1, UNIT, List.of(new MissingGroup(FOUNDED, Long.MAX_VALUE))));
        Directory directory = scene.view().tree().directory(1);
        assertNotNull(directory);
        long since = directory.absent().getFirst().sinceMillis();
        assertTrue(since <= scene.rig.nowNanos() / 1_000_000, "missed at " + since);
    }

    @Test
    void acceptsAddressListsOnlyFromUnitMembers() {
        TreeMessage.AddressList addresses = new TreeMessage.AddressList(UNIT, List.of(contact(77)));
        Scene.leader().assertRejects(Reason.STRANGER, OUTSIDER, addresses);
        Scene.leader()
                .assertRejects(
                        Reason.FOREIGN_GROUP, UNIT_LEADER, new TreeMessage.AddressList(GROUP, addresses.members()));
        Scene.follower().assertRejects(Reason.FOREIGN_GROUP, UNIT_LEADER, addresses);
        Scene scene = Scene.leader();
        scene.rig.events(TreeEvent.class);
        scene.receive(UNIT_MEMBER, addresses);
        assertEquals(List.of(), scene.rig.events(TreeEvent.class));
    }

    @Test
    void acceptsAddressListsFromVotersOfTheUnitThatWasSplit() {
        Scene scene = Scene.leader();
        scene.receive(UNIT_LEADER, unitSplit(UNIT, FOUNDED, 0));
        TreeMessage.AddressList addresses = new TreeMessage.AddressList(FOUNDED, List.of(contact(77)));
        scene.assertRejects(Reason.STRANGER, OUTSIDER, addresses);
        scene.rig.events(TreeEvent.class);
        scene.receive(UNIT_LEADER, addresses);
        assertEquals(List.of(), scene.rig.events(TreeEvent.class));
    }

    /** Without the addresses, such a founder cannot request votes. */
    @Test
    void aFounderThatNeverVotedAcceptsAddressListsFromANodeOfTheUnitThatWasSplit() {
        int node = 40;
        Scene scene = Scene.leader();
        scene.receive(UNIT_LEADER, unitSplit(UNIT, FOUNDED, node));
        scene.receive(node, unitSplit(FOUNDED, FOUNDED + 2, 0));
        assertEquals(FOUNDED + 2, scene.group(1));
        TreeMessage.AddressList addresses = new TreeMessage.AddressList(FOUNDED + 2, List.of(contact(77)));
        scene.assertRejects(Reason.STRANGER, OUTSIDER, addresses);
        scene.rig.events(TreeEvent.class);
        scene.receive(node, addresses);
        assertEquals(List.of(), scene.rig.events(TreeEvent.class));
    }

    /** Returns the order for agent 0's half of a unit, which has one founder. */
    private static TreeMessage.Split unitSplit(long unit, long half, int founder) {
        return new TreeMessage.Split(
                1,
                unit,
                9,
                new Side(Location.of(Swarm.member(1)), false),
                new Half(half, List.of(contact(founder))),
                Ids.of(id(founder)),
                new Half(half + 1, List.of(contact(1))),
                group(UNIT + 7, 2, UNIT_LEADER),
                List.of(),
                null);
    }

    // --- reports and responses -------------------------------------------------------------------------------------

    @Test
    void rejectsReportsFromNonMembersAndInconsistentReports() {
        Scene scene = Scene.follower();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, report(GROUP, 1));
        scene.assertRejects(Reason.FOREIGN_GROUP, PEER, report(GROUP + 1, 1));
        scene.assertRejects(Reason.DOES_NOT_ADD_UP, PEER, report(GROUP, 2));
        Descriptor other = group(GROUP + 2, 0, UNIT_MEMBER);
        Scene leads = Scene.leader();
        leads.assertRejects(Reason.STRANGER, OUTSIDER, report(1, UNIT, other, 50, 1));
        leads.assertRejects(Reason.DOES_NOT_ADD_UP, UNIT_MEMBER, report(1, UNIT, other, 0, 1));
        leads.assertRejects(Reason.FOREIGN_GROUP, UNIT_MEMBER, report(2, UNIT, other, 50, 1));
    }

    @Test
    void rejectsUnsolicitedCountResponses() {
        Scene scene = Scene.follower();
        scene.assertRejects(
                Reason.UNASKED,
                OUTSIDER,
                new TreeMessage.CountResponse(7, 1, 1, new Summary(100_000, 900, 0, 0, 0, 0, 1, false)));
        scene.assertRejects(Reason.UNASKED, OUTSIDER, new TreeMessage.CountRedirect(7, contact(OUTSIDER)));
    }

    @Test
    void aJoiningAgentFollowsOnlySolicitedReferrals() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        TreeMessage.Referral referral = new TreeMessage.Referral(0, List.of(contact(UNIT_MEMBER)));
        scene.assertRejects(Reason.UNASKED, OUTSIDER, referral);
        scene.receive(UNIT_LEADER, referral);
        assertEquals(
                List.of(new Message.Extension(TreeCodec.write(new TreeMessage.Seek(contact(0), Zone.NONE)))),
                scene.rig.sentTo(Swarm.address(UNIT_MEMBER)));
    }

    @Test
    void aJoiningAgentFollowsOnlyTheFirstReferralOfAHop() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        scene.receive(UNIT_LEADER, new TreeMessage.Referral(0, List.of(contact(UNIT_MEMBER))));
        scene.rig.sent();
        scene.receive(UNIT_LEADER, new TreeMessage.Referral(0, List.of(contact(OUTSIDER))));
        assertEquals(List.of(), scene.rig.sent());
    }

    @Test
    void aJoiningAgentJoinsAResponderThatOffersItsOwnGroup() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        scene.rig.sent();
        scene.receive(UNIT_LEADER, new TreeMessage.Referral(0, List.of(contact(UNIT_LEADER))));
        assertEquals(
                List.of(Message.Join.class),
                scene.rig.sentTo(Swarm.address(UNIT_LEADER)).stream()
                        .map(Message::getClass)
                        .toList());
    }

    @Test
    void aMemberInItsOwnZoneIgnoresReferrals() {
        Scene scene = Scene.follower();
        scene.receive(LEADER, new TreeMessage.Referral(7, List.of(contact(UNIT_MEMBER))));
        assertEquals(GROUP, scene.group(0));
    }

    @Test
    void acceptsADepartureOnlyFromAMemberOfThatGroup() {
        Scene scene = Scene.follower();
        scene.assertRejects(Reason.STRANGER, OUTSIDER, new TreeMessage.Left(GROUP));
        scene.assertRejects(Reason.FOREIGN_GROUP, PEER, new TreeMessage.Left(GROUP + 1));
        scene.receive(PEER, new TreeMessage.Left(GROUP));
        assertEquals(Status.LEFT, scene.rig.status(PEER));
    }

    @Test
    void rejectsTruncatedMessages() {
        Scene scene = Scene.follower();
        List<TreeMessage> whole = List.of(
                split(0, GROUP, FOUNDED, 1),
                merge(GROUP, 0),
                report(GROUP, 1),
                discovery(3, group(FOUNDED, 0, LEADER)),
                new TreeMessage.Left(GROUP),
                new TreeMessage.Above(1, 1, true, group(UNIT, 1, LEADER)));
        for (TreeMessage message : whole) {
            byte[] bytes = TreeCodec.write(message).toArray();
            for (int length = 1; length < bytes.length; length++) {
                scene.assertRejects(Reason.MALFORMED, LEADER, Bytes.of(Arrays.copyOf(bytes, length)));
            }
        }
    }
}
