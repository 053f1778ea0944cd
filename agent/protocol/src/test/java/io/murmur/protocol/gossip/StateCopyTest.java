package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a new agent obtains a large state. */
class StateCopyTest {
    private static final int ENTRIES = 30_000;
    private static final long WRITTEN = Version.of(Swarm.START_NANOS / MILLI - 600_000, 0);

    private final Swarm swarm = new Swarm(Settings.lan(), 41);

    /** Starts agents that have all entries, and then a new one. Returns its index. */
    private int join(int holders, long watermark) {
        List<Entry> entries = IntStream.range(0, ENTRIES).mapToObj(this::entry).toList();
        State state = swarm.emptyState().apply(entries).collect(watermark);
        Roster roster =
                Roster.of(IntStream.range(0, holders).mapToObj(Swarm::member).toList());
        for (int i = 0; i < holders; i++) {
            swarm.add(roster, state, List.of());
        }
        return swarm.join(0);
    }

    private Entry entry(int key) {
        Origin origin = new Origin(WRITTEN + key, Swarm.member(0).id(), key % 10 == 0 ? Scope.GROUP : Scope.SWARM);
        return Seals.sealed(Entry.put(
                origin, Swarm.bytes("key" + key), new byte[20], swarm.tools().hasher()));
    }

    private void assertCatchesUp(int agent, long nanosMax) {
        assertTrue(swarm.until(() -> swarm.agent(agent).sync().hasSynchronised(), nanosMax));
        assertEquals(ENTRIES, swarm.agent(agent).state().size());
        assertTrue(swarm.until(swarm::agrees, 30 * SECOND));
        assertEquals(ENTRIES, swarm.agent(0).state().size());
    }

    private void runUntilCopying(int agent) {
        assertTrue(swarm.until(() -> swarm.agent(agent).state().size() > ENTRIES / 3, 5 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20})
    @Tag("slow")
    void mostEntriesAreSentOnce(int holders) {
        swarm.network().latency(MILLI, MILLI);
        assertCatchesUp(join(holders, Version.NEVER), 2 * SECOND);
        long repeated = swarm.history().events(Event.EntryIgnored.class).count();
        assertTrue(repeated < ENTRIES / 4, repeated + " entries were repeated");
    }

    @Test
    @Tag("thorough")
    void aDistantCopyTakesFewRoundTrips() {
        swarm.network().latency(20 * MILLI, 20 * MILLI);
        assertCatchesUp(join(2, Version.NEVER), 1_500 * MILLI);
    }

    private List<Message> responseTo(String hex) {
        swarm.history().clear();
        Message request = new Message.Extension(Bytes.of(HexFormat.of().parseHex(hex.replace(" ", ""))));
        swarm.deliver(
                Swarm.address(1),
                0,
                Datagram.from(Swarm.member(1).id(), request).encoded(),
                0);
        swarm.run(1);
        return swarm.history().sendings().stream()
                .flatMap(sending -> sending.datagram().messages().stream())
                .toList();
    }

    @Test
    void aSourceSortsInSlicesAndThenServesTheOldestEntriesFirst() {
        join(2, Version.NEVER);
        swarm.crash(2);
        swarm.run(SECOND);
        Message notReady = new Message.Extension(Bytes.of(HexFormat.of().parseHex("1402000000000000000000007530")));
        for (int slice = 0; slice < ENTRIES / CopySource.SLICE; slice++) {
            assertEquals(List.of(notReady), responseTo("14 01 00000000"));
        }
        List<Entry> served = responseTo("14 01 00000000").stream()
                .flatMap(message -> message instanceof Message.Push push ? Stream.of(push.entry()) : Stream.empty())
                .toList();
        assertEquals(IntStream.range(0, CopyMessage.PAGE).mapToObj(this::entry).toList(), served);
    }

    @ParameterizedTest
    @ValueSource(strings = {"14", "14 01 00", "14 01 ffffffff", "14 03 00000000", "14 02 00000000"})
    void aMalformedMessageIsRejected(String hex) {
        swarm.join();
        swarm.join(0);
        swarm.run(SECOND);
        assertEquals(List.of(), responseTo(hex));
        assertEquals(1, swarm.history().count(Event.DatagramRejected.class, _ -> true));
    }

    @Test
    @Tag("thorough")
    void entriesBelowTheWatermarkArrive() {
        assertCatchesUp(join(3, WRITTEN + ENTRIES / 2), 5 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.02, 0.3})
    @Tag("slow")
    void repairsFindWhatWasLost(double loss) {
        swarm.network().loss(loss);
        assertCatchesUp(join(3, Version.NEVER), 20 * SECOND);
    }

    @Test
    void anAgentThatIsCutOffWithAPartIsNotSynchronised() {
        swarm.network().latency(10 * MILLI, 10 * MILLI);
        int agent = join(2, Version.NEVER);
        runUntilCopying(agent);
        swarm.network().only((from, to) -> from != agent && to != agent);

        assertFalse(swarm.until(() -> swarm.agent(agent).sync().hasSynchronised(), 120 * SECOND));

        swarm.network().heal();
        assertCatchesUp(agent, 30 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Tag("thorough")
    void theCopySurvivesThePeerThatItComesFrom(int crashed) {
        swarm.network().latency(10 * MILLI, 10 * MILLI);
        int agent = join(2, Version.NEVER);
        runUntilCopying(agent);
        swarm.crash(crashed);
        assertTrue(swarm.until(() -> swarm.agent(agent).state().size() == ENTRIES, 8 * SECOND));
    }
}
