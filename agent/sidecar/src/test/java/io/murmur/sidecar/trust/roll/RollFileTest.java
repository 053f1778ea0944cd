package io.murmur.sidecar.trust.roll;

import static io.murmur.sidecar.trust.roll.TestRoll.AUTHORITY;
import static io.murmur.sidecar.trust.roll.TestRoll.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollFileTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void everyAgentHasItsWeightAndAPlaceThatTheAuthoritySigned() throws IOException {
        Roll roll = TestRoll.write(
                folder.resolve("roll"), AUTHORITY, IntStream.rangeClosed(1, 11).toArray());
        assertEquals(66, roll.header().weight());
        for (int agent = 1; agent <= 11; agent++) {
            Place place = TestRoll.place(roll, agent);
            assertEquals(agent, roll.weight(place.index()));
            assertEquals(TestRoll.request(agent).censusKey(), place.key());
            assertTrue(place.isSignedBy(AUTHORITY.publicKey(), new VoteSignatures(), new Hasher()));
        }
        LongStream.of(0, -1, TestRoll.key(12).id()).forEach(stranger -> assertNull(roll.placeOf(stranger)));
    }

    @Test
    @Tag("thorough")
    void aRollWithAChangedMissingOrAddedByteIsRefused() throws IOException {
        Path file = folder.resolve("roll");
        TestRoll.write(file, AUTHORITY, 1, 2, 3);
        byte[] good = Files.readAllBytes(file);
        for (int at = 0; at < good.length; at++) {
            byte[] changed = good.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            assertRefused(file, changed, file.toString());
            assertRefused(file, Arrays.copyOf(good, at), file.toString());
        }
        assertRefused(file, Arrays.copyOf(good, good.length + 1), "is damaged");
    }

    @Test
    void aRaisedWeightIsRefusedEvenWithAFreshChecksum() throws IOException {
        Path file = folder.resolve("roll");
        TestRoll.write(file, AUTHORITY, 1, 1, 1);
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length - Integer.BYTES;
        bytes[end - SignatureCheck.SIGNATURE_BYTES - 1] = 9;
        CRC32 checksum = new CRC32();
        checksum.update(bytes, 0, end);
        assertRefused(
                file,
                ByteBuffer.wrap(bytes).putInt(end, (int) checksum.getValue()).array(),
                "do not match the root");
    }

    @Test
    void aRollOfAnotherAuthorityIsRefused() throws IOException {
        Path file = folder.resolve("roll");
        TestRoll.write(file, TestRoll.key(99), 1);
        assertRefused(file, Files.readAllBytes(file), "not signed by this authority");
    }

    private static void assertRefused(Path file, byte[] content, String message) throws IOException {
        Files.write(file, content);
        assertContains(
                assertThrows(SwarmFileException.class, () -> RollFile.read(file, AUTHORITY.publicKey()))
                        .toString(),
                message);
    }

    @Test
    void theRootIsThatOfTheSpecification() {
        RollTree tree = new RollTree();
        for (int size = 1; size <= 40; size++) {
            tree.add(new byte[] {(byte) (size - 1)});
            assertEquals(root(0, size), tree.root());
        }
    }

    private static Hash root(int from, int to) {
        if (to - from == 1) {
            return new Hasher()
                    .hash(Domain.ROLL_ROW, new RecordWriter().u32(from).u8(from).toArray(), 0, 5);
        }
        int split = from + Integer.highestOneBit(to - from - 1);
        return new Hasher()
                .hash(
                        Domain.ROLL_NODE,
                        new RecordWriter()
                                .hash(root(from, split))
                                .hash(root(split, to))
                                .toArray(),
                        0,
                        64);
    }

    @Test
    void storedPlacesSurviveARestartButNotANewAuthority() throws IOException {
        Roll roll = TestRoll.write(folder.resolve("roll"), AUTHORITY, 1, 1);
        Place place = TestRoll.place(roll, 1);
        RecordStore store = new EphemeralStore(0).decisions();
        assertNull(host(AUTHORITY, store).place(place.roll()));
        host(AUTHORITY, store).store(place);
        assertEquals(place, host(AUTHORITY, store).place(place.roll()));
        assertNull(host(TestRoll.key(99), store).place(place.roll()));
    }

    private static CensusHost host(OwnerKey authority, RecordStore store) {
        return new AgentCensusHost(
                TestRoll.key(1), Authorities.of(authority.publicKey()), new VoteSignatures(), store, new CensusBoard());
    }
}
