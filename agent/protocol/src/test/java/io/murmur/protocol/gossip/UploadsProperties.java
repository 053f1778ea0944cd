package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.EntryDraft.LargeValue;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** A key keeps its old large value or has the new one, whenever its writer dies. */
class UploadsProperties {
    private static final String KEY = "checkpoint";
    private static final int LENGTH = 200_000;

    private static Swarm withValue(int size, long seed) {
        Swarm swarm = Swarm.of(size, Settings.lan(), seed);
        swarm.network().latency(10 * MILLI, 12 * MILLI);
        swarm.putLarge(0, KEY, LENGTH);
        swarm.run(3 * SECOND);
        return swarm;
    }

    private static int joinJob(Swarm swarm) {
        int job = swarm.joinEphemeral(0);
        swarm.run(3 * SECOND);
        return job;
    }

    /** Polls as a host does, and returns whether the value may be written within a time. */
    private static boolean upload(Swarm swarm, int writer, String key, LargeValue value, long nanos) {
        boolean[] done = {false};
        for (long waited = 0; !done[0] && waited <= nanos; waited += 10 * MILLI) {
            swarm.run(waited == 0 ? 0 : 10 * MILLI);
            swarm.act(writer, agent -> done[0] = agent.upload(swarm.nowNanos(), Swarm.bytes(key), Scope.SWARM, value));
        }
        return done[0];
    }

    @Property(tries = 20)
    void aWriterMayDieAtAnyTime(@ForAll long seed, @ForAll boolean isJob, @ForAll @IntRange(max = 500) int lifeMillis) {
        Swarm swarm = withValue(4, seed);
        int writer = isJob ? joinJob(swarm) : 3;
        LargeValue value = swarm.storeLarge(writer, KEY, LENGTH);

        if (upload(swarm, writer, KEY, value, lifeMillis * MILLI)) {
            swarm.putLarge(writer, KEY, value);
            swarm.run(30 * MILLI);
        }
        swarm.crash(writer);
        IntStream.range(0, 3).forEach(index -> swarm.host(index).evict(swarm.agent(index)::refersTo));
        swarm.run(30 * SECOND);

        Entry entry = swarm.agent(0)
                .state()
                .get(Scope.SWARM, Swarm.bytes(KEY), swarm.tools().hasher());
        assertNotNull(entry);
        assertTrue(IntStream.range(0, 3).allMatch(index -> swarm.stores(index, entry)));
    }

    @Example
    void onePeerFetchesAValueAboveTheEagerLimitAndDropsItIfItIsNeverWritten() {
        Swarm swarm = withValue(6, 1);
        LargeValue value = swarm.storeLarge(0, KEY, (1 << 20) + 1);

        assertTrue(upload(swarm, 0, KEY, value, 10 * SECOND));

        int[] holders = IntStream.range(1, 6)
                .filter(index -> swarm.host(index).content(value.hash()) != null)
                .toArray();
        assertEquals(1, holders.length);
        swarm.run(10 * SECOND);
        assertFalse(swarm.agent(holders[0]).refersTo(value.hash()));
        assertEquals(MissingValues.NONE, swarm.agent(holders[0]).missingValues());
    }

    @Example
    void aMegabyteTakesFewerThanThirtyRoundTrips() {
        Swarm swarm = withValue(3, 1);
        swarm.network().latency(20 * MILLI, 21 * MILLI);

        assertTrue(upload(swarm, 0, KEY, swarm.storeLarge(0, KEY, 1 << 20), 30 * 40 * MILLI));
    }

    @Property(tries = 5)
    void silentPeersLoseTheirTurn(@ForAll long seed) {
        Swarm swarm = withValue(4, seed);
        swarm.crash(1);
        swarm.crash(2);
        LargeValue value = swarm.storeLarge(0, KEY, LENGTH);

        assertTrue(upload(swarm, 0, KEY, value, 4 * SECOND));

        assertNotNull(swarm.host(3).content(value.hash()));
    }

    @Example
    void aLastingAgentWaitsNeitherForANewKeyNorForDeadPeers() {
        Swarm swarm = withValue(2, 1);
        assertTrue(upload(swarm, 0, "new", swarm.storeLarge(0, "new", LENGTH), 0));

        swarm.crash(1);
        swarm.run(30 * SECOND);

        assertTrue(upload(swarm, 0, KEY, swarm.storeLarge(0, KEY, LENGTH), 0));
    }

    @Example
    void aSwarmWithoutRoomForBothValuesStillOverwrites() {
        Swarm swarm = withValue(2, 1);
        swarm.host(1).limitContents(LENGTH);

        assertTrue(upload(swarm, 0, KEY, swarm.storeLarge(0, KEY, LENGTH), SECOND));
    }

    @Example
    void aPeerThatIgnoresUploadsDelaysNoWrite() {
        Swarm swarm = withValue(2, 1);
        swarm.crash(1);
        LargeValue value = swarm.storeLarge(0, KEY, LENGTH);
        assertFalse(upload(swarm, 0, KEY, value, 0));

        swarm.history().sendings().stream()
                .flatMap(sending -> sending.datagram().messages().stream())
                .filter(Message.Extension.class::isInstance)
                .map(message -> HandoverMessage.read(new RecordReader(((Message.Extension) message).body())))
                .filter(HandoverMessage.Request.class::isInstance)
                .map(request -> new HandoverMessage.Response(((HandoverMessage.Request) request).number(), List.of()))
                .toList()
                .forEach(response -> swarm.deliver(
                        Swarm.address(1),
                        0,
                        Datagram.from(Swarm.member(1).id(), response.wrap()).encoded(),
                        0));

        assertTrue(upload(swarm, 0, KEY, value, 20 * MILLI));
    }

    @Example
    void aJobDoesNotRelyOnAnotherJob() {
        Swarm swarm = withValue(1, 1);
        int job = joinJob(swarm);
        int other = joinJob(swarm);
        swarm.crash(0);
        LargeValue value = swarm.storeLarge(job, "new", LENGTH);

        assertFalse(upload(swarm, job, "new", value, 30 * SECOND));

        assertNull(swarm.host(other).content(value.hash()));
    }
}
