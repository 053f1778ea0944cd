package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a watermark destroys no value, however many members show it. */
class FalseWatermarkTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long WATERMARK = Version.of((Swarm.START_NANOS / MILLI / DAY_MILLIS - 1) * DAY_MILLIS, 0);
    private static final State EMPTY = State.empty(Settings.lan().limits());

    /** Returns a state with entries that {@link #WATERMARK} covers. */
    private static State old(int entries) {
        Origin origin = new Origin(WATERMARK - 1, Swarm.member(0).id(), Scope.SWARM);
        Hasher hasher = new Hasher();
        return EMPTY.apply(IntStream.range(0, entries)
                .mapToObj(i -> Seals.sealed(Entry.put(origin, Swarm.bytes("key" + i), new byte[1], hasher)))
                .toList());
    }

    /** Starts a swarm whose first agents have one state, and the rest another. */
    private static Swarm swarm(int first, State theirs, int all, State others) {
        Swarm swarm = new Swarm(Settings.lan(), all).proveSenders();
        Roster roster =
                Roster.of(IntStream.range(0, all).mapToObj(Swarm::member).toList());
        IntStream.range(0, all).forEach(i -> swarm.add(roster, i < first ? theirs : others, List.of()));
        return swarm;
    }

    /** The liars run the real protocol on an empty state with a high watermark, so their story is consistent. */
    @ParameterizedTest
    @CsvSource({"1, 3", "3, 9", "8, 9"})
    void runningAgentsKeepEveryValue(int liars, int all) {
        Swarm swarm = swarm(liars, EMPTY.collect(WATERMARK), all, old(40));

        assertTrue(swarm.until(swarm::agrees, 10 * SECOND));
        assertEquals(old(40).collect(WATERMARK), swarm.agent(0).state());
    }

    /** The returning agent meets only the liar, which claims to have run all the time. */
    @Test
    void aStaleAgentKeepsItsOwnedKeysAndPassesTheRestToItsHost() {
        Swarm swarm = swarm(2, EMPTY.collect(Version.of(Version.millis(WATERMARK) + 1_000, 0)), 2, EMPTY);
        long id = Swarm.member(1).id();
        byte[] key = OwnedKey.of(Hash.of(id, 0, 0, 0), Swarm.bytes("owned"));
        Entry owned =
                Seals.sealed(Entry.put(new Origin(WATERMARK - 1, id, Scope.SWARM), key, new byte[1], new Hasher()));
        State held = old(5).apply(List.of(owned));

        swarm.restart(1, 1, held, 0);
        assertTrue(swarm.until(swarm::agrees, 10 * SECOND));
        assertEquals(State.of(List.of(owned)).trie(), swarm.agent(0).state().trie());
        List<Entry> saved = RejoinTest.discarded(swarm);
        swarm.act(1, agent -> agent.restore(swarm.nowNanos(), saved));

        assertTrue(swarm.until(swarm::agrees, 10 * SECOND));
        assertEquals(held.trie(), swarm.agent(0).state().trie());
    }

    @Test
    void aWatermarkThatIsTooRecentIsRefused() {
        Swarm swarm = swarm(1, EMPTY, 2, EMPTY);
        Message nodes = new Message.Nodes(0, 0, Children.of(new long[Children.COUNT]));
        Datagram lie =
                Datagram.from(Swarm.member(0).id(), nodes).withWatermark(Version.of(swarm.nowNanos() / MILLI, 0));

        swarm.deliver(Swarm.address(0), 1, lie.encoded(), 0);
        swarm.run(MILLI);

        assertEquals(EMPTY, swarm.agent(1).state());
        assertEquals(1, swarm.history().count(Refused.class, refused -> refused.reason() == Refusal.WATERMARK));
    }

    /** The liar has the same entries as everybody on its side, and a watermark that covers a write of the other. */
    @Test
    void aWatermarkThatIsClaimedDuringAPartitionDestroysNoWriteOfTheOtherSide() {
        Swarm swarm = Swarm.of(6, TombstonesTest.forgetful(), 4);
        swarm.network().only((from, to) -> (from == 5) == (to == 5));
        swarm.put(5, "far", "value");
        swarm.run(150 * SECOND);
        long watermark = Version.of((swarm.nowNanos() / MILLI - 120_000) / 15_000 * 15_000, 0);
        swarm.restart(0, 1, EMPTY.collect(watermark), 1);
        swarm.restart(2, 1, 1); // it has not seen the partition begin
        swarm.run(20 * SECOND);
        swarm.network().heal();
        swarm.run(30 * SECOND);

        IntStream.range(1, 6)
                .forEach(i -> assertEquals(1, swarm.agent(i).state().size(), "at " + i));
    }

    @Test
    void aThirdOfAnotherGroupDestroysNoEntry() {
        Swarm swarm = Swarm.ofGroups(TombstonesTest.forgetful(), 5, 6, 6);
        swarm.put(0, "key", "value");
        swarm.run(140 * SECOND);
        long watermark = Version.of(swarm.nowNanos() / MILLI - 120_000, 0);
        swarm.rewriting((from, _, bytes) -> from == 6 || from == 7
                ? Datagram.decoded(bytes).withWatermark(watermark).encoded()
                : bytes);
        for (int i = 0; i < 30; i++) {
            for (int liar = 6; liar < 8; liar++) {
                Datagram lie = Datagram.from(
                                Swarm.member(liar).id(), new Message.Leaves(0, 0, LeafSummaries.of(List.of())))
                        .withGroup(2, Scope.SWARM)
                        .withWatermark(watermark);
                swarm.deliver(Swarm.address(liar), 0, lie.encoded(), 0);
            }
            swarm.run(SECOND);
        }

        IntStream.range(0, 6)
                .forEach(i -> assertEquals(1, swarm.agent(i).state().size(), "at " + i));
    }

    @Test
    void aClaimedWatermarkNeitherRollsBackNorBlocksEntries() {
        Rig rig = new Rig(9, Settings.lan());
        Entry newer = rig.entry(2, "key", "newer", 3 * DAY_MILLIS);
        rig.receive(2, new Message.Push(1, newer));
        Message older = new Message.Push(1, rig.entry(2, "key", "older", 4 * DAY_MILLIS));
        rig.receive(1, Datagram.from(Swarm.member(1).id(), older).withWatermark(WATERMARK));
        Entry other = rig.entry(2, "other", "value", 3 * DAY_MILLIS);
        rig.receive(
                2,
                Datagram.from(Swarm.member(2).id(), new Message.Push(1, other)).withWatermark(WATERMARK));

        assertEquals(
                EMPTY.apply(List.of(newer, other)).collect(WATERMARK),
                rig.agent().state());
    }

    @Test
    void aClaimedWatermarkDoesNotBlockCollection() {
        Swarm swarm = Swarm.of(4, TombstonesTest.forgetful(), 6);
        swarm.put(1, "key", "value");
        swarm.delete(1, "key");
        for (int second = 0; second < 150; second++) {
            Datagram lie = Datagram.from(Swarm.member(0).id(), new Message.Leaves(0, 0, LeafSummaries.of(List.of())))
                    .withWatermark(Version.of(Swarm.START_NANOS / MILLI - 120_000, 0));
            IntStream.range(1, 4).forEach(i -> swarm.deliver(Swarm.address(0), i, lie.encoded(), 0));
            swarm.run(SECOND);
        }

        IntStream.range(1, 4)
                .forEach(i -> assertEquals(0, swarm.agent(i).state().tombstones()));
    }
}
