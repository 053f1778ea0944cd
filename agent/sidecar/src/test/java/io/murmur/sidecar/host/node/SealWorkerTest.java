package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.sidecar.trust.security.BatchSigner;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealVerifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks which signatures are verified in advance, and that doing so changes no verdict. */
class SealWorkerTest {
    private static final State EMPTY = State.empty(Limits.DEFAULT);

    private final Hasher hasher = new Hasher();
    private final OwnerKey owner = OwnerKey.of(new byte[OwnerKey.SECRET_BYTES], hasher);
    private final SealVerifier verifier = new SealVerifier(hasher, 8_192);
    private final Toolkit tools =
            new Toolkit(hasher, new RecentEntries(hasher, Limits.DEFAULT, 64), Transitions.COMPUTED, verifier);
    private final SealWorker worker = new SealWorker();

    @AfterEach
    void stop() {
        worker.stop();
    }

    private Entry entry(int number) {
        Entry entry =
                Entry.tombstone(new Origin(1 + number, owner.id(), Scope.SWARM), new byte[] {(byte) number}, hasher);
        return entry.sealed(owner.seal(entry.contentHash()));
    }

    private static byte[] datagram(Entry entry) {
        byte[] bytes = new byte[1_200];
        DatagramWriter writer = new DatagramWriter();
        writer.wrap(bytes, 0, bytes.length);
        assertTrue(writer.header(1, 2, 3, 4, Hash.ZERO).write(new Message.Push(1, entry)));
        return Arrays.copyOf(bytes, writer.length());
    }

    @Test
    void aBurstIsVerifiedInAdvanceExceptForEntriesThatTheAgentHas() {
        List<Entry> fresh = IntStream.range(1, 9).mapToObj(this::entry).toList();
        Entry known = entry(9);
        Entry forged = entry(10).sealed(entry(11).seal());
        List<byte[]> datagrams = new ArrayList<>(List.of(datagram(known), datagram(forged), new byte[3]));
        fresh.forEach(entry -> datagrams.add(datagram(entry)));

        worker.verify(datagrams, EMPTY.apply(List.of(known)), tools).join();

        fresh.forEach(entry -> assertNull(verifier.expect(entry)));
        assertNotNull(verifier.expect(known));
        assertEquals(fresh, fresh.stream().filter(verifier::genuine).toList());
        assertFalse(verifier.genuine(forged));
    }

    @Test
    void aRetainedSignatureIsVerifiedOnceAndCoversOnlyItsOwnEntries() {
        SealVerifier small = new SealVerifier(hasher, 1);
        BatchSigner signer = new BatchSigner(owner);
        List<Entry> plain = IntStream.range(0, 32).mapToObj(this::entry).toList();
        var seals =
                plain.stream().map(each -> signer.sealLater(each.contentHash())).toList();
        List<Entry> shared = IntStream.range(0, 32)
                .mapToObj(i -> plain.get(i).sealed(seals.get(i).bytes()))
                .toList();
        small.retainShared(2);

        assertTrue(small.genuine(shared.get(0)) && small.genuine(shared.get(16)));
        assertNull(small.expect(shared.get(1)));
        assertFalse(small.genuine(entry(40).sealed(shared.get(1).seal())));
        assertTrue(shared.stream().allMatch(small::genuine));

        small.retainShared(0);
        assertTrue(small.genuine(plain.getFirst())); // takes the only slot of the cache
        assertNotNull(small.expect(shared.get(1)));
    }

    @Test
    void aFewSignaturesNeedNoThread() {
        worker.stop(); // it would reject a job
        assertTrue(worker.verify(List.of(datagram(entry(1))), EMPTY, tools).isDone());
        assertTrue(worker.verify(List.of(datagram(entry(2)), datagram(entry(3))), EMPTY, tools)
                .isDone());
    }
}
