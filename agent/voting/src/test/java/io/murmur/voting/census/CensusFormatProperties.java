package io.murmur.voting.census;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.CensusCertificate.Validity;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.proof.Question;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;

class CensusFormatProperties {
    private final Hasher hasher = new Hasher();
    private final TestRoll roll = TestRoll.ofEqual(10);

    private CensusCertificate certificate(TestRoll of, int signers) {
        CensusQuestion question = new CensusQuestion(of.header(), 5, 6, new Question("Deploy?", Question.YES_OR_NO, 7));
        BitSet places = new BitSet();
        places.set(0, signers);
        return CensusCertificate.of(
                question,
                1,
                places,
                TestRoll.sum(places.stream(), CensusQuestion.subject(question.id(hasher), 1, hasher)));
    }

    private @Nullable Validity verify(byte[] bytes) {
        CensusCertificate read = CensusCertificate.read(Bytes.of(bytes));
        return read == null ? null : read.verify(roll, TestRoll.AUTHORITY, roll, hasher);
    }

    private CensusEntry entry() {
        CensusQuestion question = certificate(roll, 7).question();
        return new CensusEntry(
                question.id(hasher),
                question,
                8,
                Swarm.address(1),
                TestRoll.key(9, 32),
                new CensusResult(CensusResult.Stage.CERTIFIED, 8, List.of(7L, 1L, 0L)));
    }

    private List<CensusMessage> messages() {
        Hash id = entry().id();
        Places most = Places.of(IntStream.range(0, Places.SIZE_MAX));
        return List.of(
                new CensusMessage.Ballot(id, 1, roll.place(2), TestRoll.key(3, 96)),
                new CensusMessage.Sum(id, 2, most, TestRoll.key(4, 96)),
                new CensusMessage.Receipt(
                        id, 5, most.filter(place -> place > 1), most.filter(place -> place <= 1), TestRoll.key(6, 64)),
                new CensusMessage.PlaceRequest(id),
                new CensusMessage.PlaceResponse(id, null),
                new CensusMessage.PlaceResponse(id, roll.place(7)));
    }

    @Example
    void aCertificateWithAnyChangedBitOrLengthIsRefused() {
        byte[] bytes = certificate(roll, 8).encode().toArray();
        assertEquals(Validity.VALID, verify(bytes));
        for (int bit = 0; bit < Byte.SIZE * bytes.length; bit++) {
            byte[] changed = bytes.clone();
            changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertNotEquals(Validity.VALID, verify(changed), "bit " + bit);
        }
        IntStream.rangeClosed(0, bytes.length + 1)
                .filter(length -> length != bytes.length)
                .forEach(length -> assertNull(verify(Arrays.copyOf(bytes, length))));
    }

    @Example
    void aCertificateNeedsAQuorumOfTheRollThatTheAuthoritySigned() {
        assertEquals(Validity.VALID, verify(certificate(roll, 7).encode().toArray()));
        assertEquals(Validity.NO_QUORUM, verify(certificate(roll, 6).encode().toArray()));
        assertEquals(
                Validity.WRONG_ROLL,
                verify(certificate(TestRoll.ofEqual(9), 9).encode().toArray()));
        assertEquals(Validity.WRONG_AUTHORITY, certificate(roll, 7).verify(roll, TestRoll.key(1, 32), roll, hasher));
    }

    @Example
    void theCertificateOfAMillionHasAtMost130Kilobytes() {
        assertTrue(certificate(TestRoll.ofEqual(1_000_000), 666_667).encode().length() + Question.TEXT_BYTES_MAX
                <= 130_000);
    }

    @Example
    void theEncodingsAreThoseOfTheRelease() {
        RecordWriter all =
                new RecordWriter().bytes(certificate(roll, 7).encode()).bytes(entry().encode());
        messages().forEach(message -> all.bytes(message.wrap().body()));
        assertEquals(
                "44e2fe879b94184b1fb310250610df95280cc8d6c4851496e8c184a9d02046c1",
                hasher.value(all.toArray(), 0, all.length()).hex());
        assertEquals(entry(), CensusEntry.read(entry().encode(), hasher));
        messages()
                .forEach(message ->
                        assertEquals(message, CensusMessage.read(message.wrap().body())));
    }

    @Example
    void aStoredChoiceIsReadInTheFormatOfTheRelease() {
        CensusSwarm.TestHost disk = new CensusSwarm(1, 1).host(0);

        assertTrue(new CensusRecords(disk).choose(entry(), 2, 0));

        Bytes stored = Bytes.of(HexFormat.of().parseHex("0200000000000000050000000000000007"));
        assertEquals(Map.of("census/choice/" + entry().id().hex(), stored), disk.readAll());
        assertEquals(2, new CensusRecords(disk).choice(entry().id()));
    }

    @Property
    void aChangedMessageOrEntryIsRejectedOrCanonical(@ForAll @IntRange(max = 1_000) int at, @ForAll byte value) {
        for (CensusMessage message : messages()) {
            Bytes changed = change(message.wrap().body(), at, value);
            CensusMessage read = CensusMessage.read(changed);
            assertTrue(read == null || read.wrap().body().equals(changed));
        }
        Bytes changed = change(entry().encode(), at, value);
        CensusEntry read = CensusEntry.read(changed, hasher);
        assertTrue(read == null || read.encode().equals(changed));
    }

    private static Bytes change(Bytes bytes, int at, byte value) {
        byte[] changed = bytes.toArray();
        changed[at % changed.length] = value;
        return Bytes.of(changed);
    }
}
