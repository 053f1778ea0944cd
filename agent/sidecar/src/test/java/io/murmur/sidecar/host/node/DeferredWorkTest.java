package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeferredWorkTest {
    private static final long SECOND = 1_000_000_000L;

    private long nowNanos;
    private CompletableFuture<?> preparation = CompletableFuture.completedFuture(null);
    private final List<Integer> windows = new ArrayList<>();
    private final DeferredWork work = new DeferredWork(() -> nowNanos, datagrams -> {
        windows.add(datagrams.size());
        return preparation;
    });

    private static byte[] datagram(Message... messages) {
        byte[] bytes = new byte[1_200];
        DatagramWriter writer = new DatagramWriter();
        writer.wrap(bytes, 0, bytes.length);
        writer.header(1, 2, 3, 4, Hash.ZERO);
        Stream.of(messages).forEach(message -> assertTrue(writer.write(message)));
        return Arrays.copyOf(bytes, writer.length());
    }

    private boolean bypasses(Message message) {
        byte[] bytes = datagram(message);
        return work.isBypassedBy(bytes, 0, bytes.length);
    }

    private static Message extension(int family) {
        return new Message.Extension(Bytes.of(new byte[] {(byte) family, 0}));
    }

    /** Leaves one slow input in the queue. */
    private void fallBehind() {
        work.add(() -> nowNanos += SECOND);
        work.add(() -> nowNanos += SECOND);
        assertTrue(work.runSlice());
    }

    @ParameterizedTest
    @ValueSource(ints = {Family.ELECTION, Family.TREE})
    void electionsAndReportsDoNotWaitForABacklog(int family) {
        assertFalse(bypasses(extension(family)));

        fallBehind();
        assertTrue(bypasses(extension(family)));

        assertFalse(work.runSlice());
        assertFalse(bypasses(extension(family)));
    }

    @Test
    void digestsAndOtherFamiliesWait() {
        fallBehind();

        assertFalse(bypasses(new Message.Digest(1)));
        assertFalse(bypasses(extension(Family.SPREAD)));
    }

    @Test
    void workWaitsForItsPreparationAndKeepsItsOrder() {
        List<Integer> handled = new ArrayList<>();
        preparation = new CompletableFuture<>();
        IntStream.range(0, 100).forEach(i -> work.add(new byte[1], () -> handled.add(i)));
        work.add(() -> handled.add(100));

        assertFalse(work.runSlice(), "the event loop does not spin");
        assertEquals(List.of(), handled);
        assertTrue(bypasses(extension(Family.ELECTION)));

        preparation.completeExceptionally(new IllegalStateException("the work does not depend on the result"));
        assertFalse(work.runSlice());
        assertEquals(IntStream.rangeClosed(0, 100).boxed().toList(), handled);
        assertEquals(List.of(64, 36), windows);
    }

    /** The entries wait for their verification, and fill their queue. */
    private void stall() {
        preparation = new CompletableFuture<>();
        assertFalse(IntStream.range(0, 10_000).allMatch(_ -> work.add(new byte[1], () -> {})));
        assertFalse(work.runSlice());
    }

    @Test
    void onlyRequestsOvertakeEntries() {
        Hash call = Hash.of(Family.CALL_MARK, 7, 8, 0);
        Hash key = PublicKeyContent.of(9);
        Hash value = Hash.of(1, 2, 3, 4);
        Message keyChunk = new Message.Chunk(key, 32, 0, Bytes.of(new byte[32]));
        Message valueChunk = new Message.Chunk(value, 32, 0, Bytes.of(new byte[32]));
        List<byte[]> requests = List.of(
                datagram(extension(Family.GATHER)),
                datagram(extension(Family.INDEX)),
                datagram(extension(Family.CALL)),
                datagram(new Message.Fetch(call, 0)),
                datagram(new Message.Fetch(key, 0)),
                datagram(keyChunk, new Message.Digest(1)));
        List<byte[]> others = List.of(
                datagram(extension(Family.SPREAD)),
                datagram(new Message.Fetch(value, 0)),
                datagram(keyChunk, valueChunk),
                datagram(extension(Family.CALL), valueChunk));
        List<byte[]> handled = new ArrayList<>();
        stall();

        Stream.concat(others.stream(), requests.stream()).forEach(bytes -> work.add(bytes, () -> handled.add(bytes)));
        assertFalse(work.runSlice());

        assertEquals(requests, handled);
    }

    private static Message push(byte[] key) {
        return new Message.Push(0, Entry.tombstone(new Origin(1, 1, Scope.SWARM), key, new Hasher()), null);
    }

    private static Message pushReserved(String name) {
        byte[] reserved = (OwnedName.RESERVED + name).getBytes(StandardCharsets.UTF_8);
        return push(OwnedName.of(List.of(new Writer(1, 2)), reserved).key());
    }

    @Test
    void governingEntriesOvertakeOthers() {
        List<byte[]> urgent = List.of(
                datagram(pushReserved("revocation/a")),
                datagram(extension(Family.SPREAD), pushReserved("keyring")),
                datagram(pushReserved("ends/a"), pushReserved("join-token/a")));
        List<byte[]> others = List.of(
                datagram(pushReserved("tags")),
                datagram(push((OwnedName.RESERVED + "revocation/a").getBytes(StandardCharsets.UTF_8))));
        List<byte[]> handled = new ArrayList<>();
        stall();
        Stream.concat(others.stream(), urgent.stream()).forEach(bytes -> work.add(bytes, () -> handled.add(bytes)));
        assertFalse(work.runSlice());
        assertEquals(urgent, handled);
    }

    private Runnable slow(AtomicInteger runs) {
        return () -> {
            runs.incrementAndGet();
            nowNanos += SECOND;
        };
    }

    @Test
    void aFloodOfRequestsIsBoundedAndTakesOneSliceInTwo() {
        AtomicInteger entries = new AtomicInteger();
        AtomicInteger calls = new AtomicInteger();
        IntStream.range(0, 100).forEach(_ -> work.add(new byte[1], slow(entries)));
        assertTrue(work.runSlice());
        byte[] request = datagram(extension(Family.CALL));
        assertFalse(IntStream.range(0, 10_000).allMatch(_ -> work.add(request, slow(calls))));

        IntStream.range(0, 50).forEach(_ -> assertTrue(work.runSlice()));

        assertEquals(List.of(51, 50), List.of(entries.get(), calls.get()));
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "30, 31", "500, 100"})
    void requestsRunForAsLongAsTheyHaveWaited(long pauseMillis, int ranMillis) {
        long millisecond = SECOND / 1_000;
        AtomicInteger calls = new AtomicInteger();
        IntStream.range(0, 3).forEach(_ -> work.add(new byte[1], () -> nowNanos += millisecond));
        assertTrue(work.runSlice());
        IntStream.range(0, 300)
                .forEach(_ -> work.add(datagram(extension(Family.CALL)), () -> {
                    calls.incrementAndGet();
                    nowNanos += millisecond;
                }));
        nowNanos += pauseMillis * millisecond;

        assertTrue(work.runSlice());

        assertEquals(ranMillis, calls.get());
    }

    @Test
    void aHeartbeatOvertakesTheGreetingsThatWait() {
        List<String> handled = new ArrayList<>();
        for (String greeting : List.of("first", "second")) {
            assertTrue(work.addGreeting(() -> {
                handled.add(greeting);
                nowNanos += SECOND;
            }));
        }
        assertTrue(work.runSlice());
        work.add(() -> handled.add("heartbeat"));
        assertFalse(work.runSlice());
        assertEquals(List.of("first", "heartbeat", "second"), handled);
    }

    @ParameterizedTest
    @CsvSource({"300, 0, 1", "300, 5, 5", "300, 200, 20", "8, 200, 1"})
    void onlyABacklogOfGreetingsRunsLongerOnASlowLoop(int queued, long waitedMillis, long ranMillis) {
        long millisecond = SECOND / 1_000;
        assertTrue(IntStream.range(0, queued).allMatch(_ -> work.addGreeting(() -> nowNanos += millisecond)));
        nowNanos = waitedMillis * millisecond;

        assertTrue(work.runSlice());

        assertEquals(ranMillis, nowNanos / millisecond - waitedMillis);
    }

    @Test
    void greetingsAreBoundedAndDoNotWaitForEntries() {
        preparation = new CompletableFuture<>();
        work.add(new byte[1], () -> {});
        assertFalse(IntStream.range(0, 10_000).allMatch(_ -> work.addGreeting(() -> {})));
        assertFalse(work.runSlice());
        assertTrue(work.addGreeting(() -> {}));
    }

    @Test
    void aProbeNeverWaits() {
        assertTrue(bypasses(new Message.Ack(1)));
        fallBehind();
        assertTrue(bypasses(new Message.Ack(1)));
    }
}
