package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Tools;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramPeek;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.SealedRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Entries with real shared seals travel as runs. */
class SealedRunProperties {
    private final Hasher hasher = new Hasher();
    private final OwnerKey owner = OwnerKey.of(new byte[32], hasher);
    private final SealVerifier verifier = new SealVerifier(hasher, 100);
    private final DatagramReader reader = new DatagramReader(Tools.decoder(hasher));

    private List<Entry> batch(int count) {
        BatchSigner signer = new BatchSigner(owner);
        return IntStream.range(0, count)
                .mapToObj(i -> signer.sealed(
                        Entry.put(new Origin(1 + i, owner.id(), Scope.SWARM), new byte[] {1}, new byte[i], hasher)))
                .toList();
    }

    private static DatagramWriter writer(int capacity) {
        DatagramWriter writer = new DatagramWriter();
        writer.wrap(new byte[capacity], 0, capacity);
        writer.header(1, 2, 3, 4, Hash.ZERO);
        return writer;
    }

    private static byte[] datagram(List<Entry> entries) {
        DatagramWriter writer = writer(1 << 16);
        entries.forEach(entry -> assertTrue(writer.push(1, entry, null)));
        return Arrays.copyOf(writer.bytes(), writer.length());
    }

    private List<Entry> pushed() {
        return reader.messages().stream()
                .filter(Message.Push.class::isInstance)
                .map(message -> ((Message.Push) message).entry())
                .toList();
    }

    private static List<Bytes> encoded(List<Entry> entries) {
        return entries.stream().map(entry -> Bytes.of(entry.encode())).toList();
    }

    @Property(tries = 300)
    void anySelectionArrivesByteForByteAndTakesTheAnnouncedRoom(
            @ForAll @IntRange(min = 1, max = 40) int count,
            @ForAll long gaps,
            @ForAll @IntRange(min = 400, max = 4_000) int capacity) {
        DatagramWriter writer = writer(capacity);
        List<Entry> sent = new ArrayList<>();
        for (Entry entry : batch(count)) {
            int before = writer.length();
            int announced =
                    sent.isEmpty() ? DatagramWriter.pushBytes(entry) : SealedRun.bytesAfter(sent.getLast(), entry);
            if ((gaps >> entry.version() & 3) != 3 && writer.push(1, entry, null)) {
                assertTrue(writer.length() - before <= announced);
                sent.add(entry);
            }
        }
        assertNull(reader.read(writer.bytes(), 0, writer.length()));
        assertEquals(encoded(sent), encoded(pushed()));
    }

    @Example
    void aSealTravelsOnce() {
        List<Entry> entries = batch(16);
        assertTrue(DatagramPeek.startsWithRun(datagram(entries)));
        assertEquals(
                100 + entries.stream().mapToInt(Entry::unsealedLength).sum(),
                datagram(entries).length - DatagramLayout.HEADER_BYTES);
    }

    @Property(tries = 300)
    void aDamagedRunYieldsNoOtherGenuineEntry(
            @ForAll @IntRange(min = 2, max = 16) int count, @ForAll int position, @ForAll byte mask, @ForAll int cut) {
        List<Entry> sent = batch(count).subList(1, count);
        byte[] bytes = datagram(sent);
        int body = bytes.length - DatagramLayout.HEADER_BYTES;
        bytes[DatagramLayout.HEADER_BYTES + Math.floorMod(position, body)] ^= mask;
        if (reader.read(bytes, 0, bytes.length - (cut % 4 == 0 ? Math.floorMod(cut, body) : 0)) == null) {
            assertTrue(encoded(sent)
                    .containsAll(
                            encoded(pushed().stream().filter(verifier::genuine).toList())));
        }
    }

    /** Under such a key one signature covers any root, and a relay that joined two such seals would send a forgery. */
    @Example
    void aKeyOfSmallOrderSealsNothing() {
        byte[] seal = new byte[OwnerKey.SEAL_BYTES];
        seal[0] = 1;
        seal[OwnerKey.PUBLIC_BYTES] = 1;
        Origin origin = new Origin(1, OwnerKey.identityOf(seal, 0, hasher).prefix(), Scope.SWARM);
        assertFalse(
                verifier.genuine(Entry.tombstone(origin, new byte[] {1}, hasher).sealed(seal)));
    }

    @Example
    void theFormatIsFixed() {
        byte[] bytes = datagram(batch(3).subList(1, 3));
        String expected = """
                0c 01 02 3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29
                55e337f9ae77a8d982cfb7342425378ebba352acc5c510ec43b50835562dc637
                3ec8c8cab77b704d80d0132ad951ade202f33b5c8a4ec7f1b118df004445c906 13
                000000000000000002b63213ced4508c980800010001 01 00
                000000000000000003b63213ced4508c980800010002 01 0000
                9dc60b0d6513bf7e0f358595732331f7264e6020021b3828e28e92d3fee3b802
                0000000000000000000000000000000000000000000000000000000000000000
                """;
        assertEquals(
                expected.replaceAll("\\s", ""),
                HexFormat.of().formatHex(bytes, DatagramLayout.HEADER_BYTES, bytes.length));
    }
}
