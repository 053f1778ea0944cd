package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An agent ends with the bytes of every eager value that a peer has, and says which it lacks. */
class MissingValuesTest {
    private static final int LENGTH = 20_000;

    private final Swarm swarm = Swarm.of(2, Settings.lan(), 1);

    private List<Entry> write(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> swarm.putLarge(0, prefix + i, LENGTH))
                .toList();
    }

    /** Writes values whose bytes no agent has. */
    private List<Entry> writeLost(int count) {
        List<Entry> entries = write("lost/", count);
        swarm.host(0).evict(_ -> false);
        return entries;
    }

    private boolean stores(int agent, List<Entry> entries) {
        return entries.stream().allMatch(entry -> swarm.stores(agent, entry));
    }

    private boolean isReady(int index) {
        Agent agent = swarm.agent(index);
        return agent.sync().isReady() && !agent.awaitsValues();
    }

    @Test
    void aNewcomerIsReadyOnlyWithAllValues() {
        swarm.network().latency(20 * MILLI, 30 * MILLI);
        List<Entry> entries = write("prompt/", 200);
        swarm.run(10 * SECOND);

        int newcomer = swarm.join(0);

        assertTrue(swarm.until(() -> isReady(newcomer), 30 * SECOND));
        assertTrue(stores(newcomer, entries));
        assertEquals(MissingValues.NONE, swarm.agent(newcomer).missingValues());
    }

    @Test
    void valuesThatNobodyHasDelayReadinessBrieflyAndAreReported() {
        List<Entry> lost = writeLost(100);
        List<Entry> entries = write("prompt/", 20);
        swarm.run(5 * SECOND);

        int newcomer = swarm.join(0);

        assertTrue(swarm.until(() -> isReady(newcomer), 8 * SECOND));
        assertTrue(stores(newcomer, entries));
        assertTrue(swarm.until(() -> swarm.agent(newcomer).missingValues().unavailable() == 100, 15 * SECOND));
        assertTrue(lost.containsAll(swarm.agent(newcomer).missingValues().examples()));
    }

    @Test
    void deletingItsKeyEndsTheReportOfAValue() {
        writeLost(1);
        assertTrue(swarm.until(() -> swarm.agent(1).missingValues().overdue() == 1, 5 * SECOND));

        swarm.delete(0, "lost/0");

        assertTrue(swarm.until(() -> swarm.agent(1).missingValues().equals(MissingValues.NONE), 2 * SECOND));
    }

    @Test
    void lostValuesSoonCostOneAttemptIn16Seconds() {
        writeLost(500);
        swarm.run(150 * SECOND);
        swarm.history().clear();

        swarm.run(64 * SECOND);

        long requests = swarm.history().sendings().stream()
                .filter(sending -> sending.from() == 1)
                .flatMap(sending -> sending.datagram().messages().stream())
                .filter(Message.Fetch.class::isInstance)
                .count();
        assertTrue(requests > 0 && requests <= 4 * 13, requests + " requests");
    }

    @Test
    void manyValuesArriveSoonAfterTheirHolderReturns() {
        List<Entry> entries = write("prompt/", 300);
        List<Bytes> values = entries.stream()
                .map(entry -> Objects.requireNonNull(swarm.host(0).content(entry.reference())))
                .toList();
        swarm.host(0).evict(_ -> false);
        swarm.run(120 * SECOND);

        for (int i = 0; i < entries.size(); i++) {
            swarm.host(0).store(entries.get(i).reference(), values.get(i));
        }

        assertTrue(swarm.until(() -> stores(1, entries), 20 * SECOND));
    }

    @Test
    void aValueAmongManyLostOnesArrivesSoonAfterALongPartition() {
        writeLost(100);
        swarm.run(5 * SECOND);
        swarm.network().only((_, to) -> to != 0);
        Entry entry = swarm.putLarge(0, "prompt", LENGTH);
        swarm.run(SECOND);
        swarm.network().only((_, _) -> false);
        swarm.run(300 * SECOND);

        swarm.network().heal();

        assertTrue(swarm.until(() -> swarm.stores(1, entry), 60 * SECOND));
    }

    @Test
    void anOverwrittenValueMakesRoomAtOnce() {
        swarm.host(1).limitContents(LENGTH);

        for (int i = 0; i < 20; i++) {
            Entry entry = swarm.putLarge(0, "checkpoint", LENGTH);

            assertTrue(swarm.until(() -> swarm.stores(1, entry), 100 * MILLI), "write " + i);
        }
    }

    @Test
    void aValueThatDoesNotFitIsReportedAndFetchedOnceItDoes() {
        swarm.host(1).limitContents(LENGTH);
        swarm.putLarge(0, "first", LENGTH);
        swarm.run(SECOND);
        Entry second = swarm.putLarge(0, "second", LENGTH);
        swarm.run(2 * SECOND);
        assertEquals(new MissingValues(0, 0, 1, List.of(second)), swarm.agent(1).missingValues());

        swarm.delete(0, "first");

        assertTrue(swarm.until(() -> swarm.stores(1, second), 2 * SECOND));
    }

    @Test
    void aValueIsFetchedWhileAnyKeyRefersToIt() {
        Entry kept = swarm.putLarge(0, "kept", LENGTH);
        Bytes value = Objects.requireNonNull(swarm.host(0).content(kept.reference()));
        EntryDraft.LargeValue same = new EntryDraft.LargeValue(kept.reference(), LENGTH);
        swarm.host(0).evict(_ -> false);
        swarm.run(SECOND);
        swarm.act(
                0,
                agent -> agent.write(
                        swarm.nowNanos(), new EntryDraft(Bytes.of(Swarm.bytes("copy")), same, Scope.SWARM)));
        swarm.run(SECOND);
        swarm.delete(0, "copy");
        swarm.run(SECOND);

        swarm.host(0).store(kept.reference(), value);

        assertTrue(swarm.until(() -> swarm.stores(1, kept), 10 * SECOND));
    }

    @Test
    void valuesThatTheHostHasDroppedAreFetchedAgain() {
        List<Entry> entries = write("prompt/", 3);
        swarm.run(SECOND);

        swarm.host(1).evict(_ -> false);

        assertTrue(swarm.until(() -> stores(1, entries), 40 * SECOND));
    }

    @Test
    void aRestartedAgentFetchesWhatItsDiskLacksBeforeItIsReady() {
        List<Entry> entries = write("prompt/", 50);
        swarm.run(5 * SECOND);
        swarm.crash(1);
        swarm.host(1).evict(_ -> false);

        swarm.reboot(1, true, 0);

        assertFalse(stores(1, entries));
        assertTrue(swarm.until(() -> isReady(1), 10 * SECOND));
        assertTrue(stores(1, entries));
    }

    @Test
    void aMemberThatOffersAValueAndWithholdsItDoesNotKeepItFromArriving() {
        Swarm three = Swarm.of(3, Settings.lan(), 1);
        Entry entry = three.putLarge(0, "prompt", LENGTH);
        Bytes value = Objects.requireNonNull(three.host(0).content(entry.reference()));
        three.host(0).evict(_ -> false);
        three.run(SECOND);
        three.crash(2);
        three.host(0).store(entry.reference(), value);
        Message offer = new HandoverMessage.Request(1, List.of(HandoverMessage.Single.of(entry, true))).wrap();

        for (int i = 0; i < 200; i++) {
            three.deliver(
                    Swarm.address(2),
                    1,
                    Datagram.from(Swarm.member(2).id(), offer).encoded(),
                    0);
            three.run(10 * MILLI);
        }

        assertTrue(three.stores(1, entry));
    }

    @Test
    void aWriterGetsCopiesOfAValueAboveTheEagerLimitAndNoMore() {
        Swarm many = Swarm.of(12, Settings.lan(), 2);
        Entry entry = many.putLarge(0, "model", (1 << 20) + 1);

        assertEquals(3, many.confirm(0, entry, 3, 5 * SECOND).copies());
        assertEquals(
                3, IntStream.range(0, 12).filter(i -> many.stores(i, entry)).count());
    }
}
