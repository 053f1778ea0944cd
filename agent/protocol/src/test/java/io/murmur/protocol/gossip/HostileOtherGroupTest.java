package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.IgnoreReason;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that an agent of another group can neither read nor change this group's keys, whatever it sends. */
class HostileOtherGroupTest {
    private static final int OUTSIDER = 90;
    private static final long GROUP = 7;

    private final Rig rig = new Rig(5, Settings.lan());
    private final Entry own = entry("own", Scope.GROUP, 5_000);

    private Entry entry(String key, Scope scope, long ageMillis) {
        return Seals.sealed(Entry.put(rig.origin(2, ageMillis, scope), Swarm.bytes(key), new byte[9], rig.hasher()));
    }

    private static Datagram fromOutsider(Scope reach, Message... messages) {
        return Datagram.from(Swarm.member(OUTSIDER).id(), messages).withGroup(GROUP, reach);
    }

    @BeforeEach
    void holdsKeysOfItsGroup() {
        rig.receive(1, new Message.Push(3, own), new Message.Push(3, entry("shared", Scope.SWARM, 5_000)));
        rig.run(60_000 * MILLI).sent();
        rig.events(Event.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"GROUP", "SWARM"})
    void ignoresGroupEntriesFromAnotherGroupWhetherPushedOrFragmented(Scope reach) {
        State before = rig.agent().state();
        Entry fresh = entry("other", Scope.GROUP, 1_000);
        Entry newer = entry("own", Scope.GROUP, 1_000);
        rig.receive(OUTSIDER, fromOutsider(reach, new Message.Push(1, fresh), new Message.Push(1, newer)));
        byte[] bytes = newer.encode();
        for (long key : new long[] {
            newer.key().prefix(), newer.key().withFirstBit(false).prefix()
        }) {
            rig.receive(
                    OUTSIDER,
                    fromOutsider(reach, new Message.Fragment(key, newer.version(), bytes.length, 0, Bytes.of(bytes))));
        }
        assertEquals(before, rig.agent().state());
        long outsider = Swarm.member(OUTSIDER).id();
        assertEquals(
                List.of(
                        new Event.EntryIgnored(fresh, outsider, IgnoreReason.OUT_OF_SCOPE, null, false),
                        new Event.EntryIgnored(newer, outsider, IgnoreReason.OUT_OF_SCOPE, null, false),
                        new Event.EntryIgnored(newer, outsider, IgnoreReason.OUT_OF_SCOPE, null, false)),
                rig.events(Event.EntryIgnored.class));
    }

    @Test
    void acceptsSwarmEntriesFromAnotherGroup() {
        Entry shared = entry("more", Scope.SWARM, 1_000);
        rig.receive(OUTSIDER, fromOutsider(Scope.GROUP, new Message.Push(1, shared)));
        assertEquals(shared, rig.agent().state().get(shared.key()));
    }

    @ParameterizedTest
    @EnumSource(names = {"GROUP", "SWARM"})
    void noRequestFromAnotherGroupRevealsAGroupKey(Scope reach) {
        Hash root = rig.agent().state().root();
        long[] wrong = new long[Children.COUNT];
        Arrays.fill(wrong, 7);
        List<Message> requests = new ArrayList<>(List.of(
                new Message.Digest(5),
                new Message.Differs(5),
                new Message.Want(own.key().prefix(), 0),
                new Message.Want(own.key().prefix(), 5),
                new Message.Offer(own.key().prefix(), own.version() + 1, 1),
                new Message.Leaves(0, 0, LeafSummaries.of(new long[0])),
                new Message.Leaves(0, 0, LeafSummaries.of(new long[] {own.key().prefix(), own.version() + 1, 1}))));
        for (int depth = 0; depth <= 56; depth += 4) {
            long path = depth == 0 ? 0 : own.key().prefix() >>> (64 - depth) << (64 - depth);
            requests.add(new Message.Nodes(depth, path, Children.of(wrong)));
            requests.add(new Message.Nodes(depth, path, Children.of(new long[Children.COUNT])));
            requests.add(new Message.Leaves(depth, path, LeafSummaries.of(new long[0])));
        }
        for (Message request : requests) {
            for (Hash claimed : List.of(Hash.ZERO, root, rig.agent().state().root(Scope.SWARM, rig.hasher()))) {
                rig.receive(OUTSIDER, fromOutsider(reach, request).withRoot(claimed));
            }
        }
        List<Message> sent = rig.sentTo(Swarm.address(OUTSIDER));
        assertTrue(sent.size() > 3);
        sent.forEach(this::assertRevealsNoGroupKey);
    }

    private void assertRevealsNoGroupKey(Message message) {
        switch (message) {
            case Message.Push push -> assertEquals(Scope.SWARM, push.entry().scope());
            case Message.Offer offer -> assertTrue(offer.key() >= 0);
            case Message.Want want -> assertTrue(want.key() >= 0);
            case Message.Nodes nodes -> {
                assertTrue(nodes.path() >= 0);
                for (int child = 8; child < 16 && nodes.depth() == 0; child++) {
                    assertEquals(0, nodes.children().at(child));
                }
            }
            case Message.Leaves leaves -> {
                assertTrue(leaves.path() >= 0);
                for (int i = 0; i < leaves.stamps().size(); i++) {
                    assertTrue(leaves.stamps().key(i) >= 0);
                }
            }
            case Message.Differs _, Message.Same _ -> {}
            default -> throw new AssertionError("sent to another group: " + message);
        }
    }

    /** An agent of another group gets the swarm root, flagged as such. The group's root would mean nothing to it. */
    @Test
    void respondsToAnotherGroupWithTheSwarmRoot() {
        rig.receive(OUTSIDER, fromOutsider(Scope.SWARM, new Message.Digest(5)));
        Datagram response = Datagram.decoded(rig.host().takeSent().getLast().bytes());
        assertEquals(List.of(new Message.Differs(5)), response.messages());
        assertEquals(Scope.SWARM, response.reach());
        assertEquals(rig.agent().state().root(Scope.SWARM, rig.hasher()), response.root());
        rig.receive(OUTSIDER, fromOutsider(Scope.SWARM, new Message.Digest(6)).withRoot(response.root()));
        assertEquals(List.of(new Message.Same(6)), rig.sent());
    }

    @Test
    void anUnsolicitedResponseStartsNoRepair() {
        rig.receive(OUTSIDER, fromOutsider(Scope.SWARM, new Message.Differs(5)));
        assertEquals(List.of(), rig.sent());
        assertEquals(List.of(), rig.events(Event.ExchangeCompleted.class));
    }

    @Test
    void aNewMemberDiscardsNothingForAnotherGroupsWatermark() {
        long watermark = Version.of(rig.nowNanos() / MILLI - 3_700_000, 0);
        Entry old = entry("old", Scope.SWARM, 3_800_000);
        rig.receive(1, new Message.Push(3, old));
        State before = rig.agent().state();
        rig.receive(
                OUTSIDER,
                fromOutsider(Scope.SWARM, new Message.Leaves(0, 0, LeafSummaries.of(new long[0])))
                        .withWatermark(watermark));
        rig.receive(
                OUTSIDER,
                fromOutsider(Scope.SWARM, new Message.Leaves(0, 0, LeafSummaries.of(new long[0])))
                        .withRoot(before.root(Scope.SWARM, rig.hasher()))
                        .withWatermark(watermark));
        assertEquals(before, rig.agent().state()); // its members are dead, and the sender may be a job
        assertNotNull(rig.agent().state().get(old.key()));
    }
}
