package io.murmur.hierarchical.tree.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.DatagramLayout;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Every message round-trips and has exactly one encoding. Other input is rejected with the right error. */
class ElectionCodecProperties {
    /** The offset of the slice in a relayable message. */
    private static final int SLICE = 26;

    @Provide
    Arbitrary<ElectionMessage> messages() {
        return ElectionMessages.any(Arbitraries.longs(), ElectionMessages.ids());
    }

    private static DecodeResult read(byte[] bytes) {
        return ElectionReader.read(bytes, 0, bytes.length);
    }

    @Property(tries = 4_000, edgeCases = EdgeCasesMode.NONE)
    void readsWhatWasWritten(@ForAll("messages") ElectionMessage message, @ForAll @IntRange(max = 9) int offset) {
        byte[] bytes = ElectionWriter.write(message);
        byte[] shifted = new byte[offset + bytes.length + 3];
        System.arraycopy(bytes, 0, shifted, offset, bytes.length);
        assertEquals(new DecodeResult.Read(message), ElectionReader.read(shifted, offset, bytes.length));
        assertTrue(bytes.length <= ElectionWriter.BYTES_MAX);
    }

    @Example
    void sharesTheKnownDeputiesOnlyIfAHeartbeatListsTheSame() {
        Ids deputies = Ids.of(7, 3, 5);
        ElectionMessage sent = new ElectionMessage.Heartbeat(1, 1, 2, Slice.NONE, 1, 1, 1, deputies, Electorate.NONE);
        byte[] bytes = ElectionWriter.write(sent);
        for (Ids known : List.of(deputies, Ids.of(7, 3, 6), Ids.of(3, 7, 5), Ids.of(7, 3), Ids.of(7, 3, 5, 9))) {
            var read = (DecodeResult.Read) ElectionReader.read(bytes, 0, bytes.length, known);
            assertEquals(sent, read.message());
        }
        var read = (DecodeResult.Read) ElectionReader.read(bytes, 0, bytes.length, deputies);
        assertSame(deputies, ((ElectionMessage.Heartbeat) read.message()).deputies());
    }

    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void rejectsEveryTruncationAndEverySurplus(@ForAll("messages") ElectionMessage message) {
        byte[] bytes = ElectionWriter.write(message);
        for (int length = 0; length < bytes.length; length++) {
            assertEquals(new DecodeResult.Rejected(DecodeError.TRUNCATED), ElectionReader.read(bytes, 0, length));
        }
        assertEquals(new DecodeResult.Rejected(DecodeError.SURPLUS), read(Arrays.copyOf(bytes, bytes.length + 1)));
    }

    @Property(tries = 4_000, edgeCases = EdgeCasesMode.NONE)
    void mutatedBytesAreRejectedOrMeanSomethingElse(
            @ForAll("messages") ElectionMessage message,
            @ForAll List<@IntRange(max = 2_000) Integer> places,
            @ForAll byte with) {
        byte[] bytes = ElectionWriter.write(message);
        byte[] mutated = bytes.clone();
        places.forEach(place -> mutated[place % mutated.length] ^= with);
        if (!Arrays.equals(bytes, mutated) && read(mutated) instanceof DecodeResult.Read other) {
            assertNotEquals(message, other.message());
            assertArrayEquals(mutated, ElectionWriter.write(other.message()), "a second encoding");
        }
    }

    @Property(tries = 4_000, edgeCases = EdgeCasesMode.NONE)
    void noiseIsReadWithoutAnException(@ForAll byte[] noise, @ForAll @IntRange(min = 1, max = 14) int kind) {
        byte[] bytes = Arrays.copyOf(noise, Math.max(2, noise.length));
        bytes[0] = ElectionWriter.VERSION;
        bytes[1] = (byte) kind;
        for (byte[] each : List.of(bytes, noise)) {
            if (read(each) instanceof DecodeResult.Read read) {
                assertArrayEquals(each, ElectionWriter.write(read.message()));
            }
        }
    }

    @Example
    void reportsTheFirstError() {
        ElectionMessage ack = new ElectionMessage.HeartbeatAck(1, 2, 3, new Stamp(4, 5), 6);
        assertEquals(new DecodeResult.Rejected(DecodeError.VERSION), read(changed(ack, 0, 2)));
        assertEquals(new DecodeResult.Rejected(DecodeError.KIND), read(changed(ack, 1, 14)));
        assertEquals(new DecodeResult.Rejected(DecodeError.KIND), read(changed(ack, 1, 0)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(ack, 10, 0x80)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(ack, 34, 101)));
        ElectionMessage response = new ElectionMessage.VoteResponse(1, 2, 3, true);
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(response, 26, 2)));
    }

    @Example
    void membersOutOfOrderOrTwiceAreRejected() {
        byte[] bytes = ElectionWriter.write(heartbeat(Slice.NONE, Ids.NONE, Ids.of(7, 8)));
        int last = bytes.length - 2;
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, last, 7)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, last, 6)));
        assertInstanceOf(DecodeResult.Read.class, read(changed(bytes, last, 9)));
    }

    @Example
    void rejectsAHeartbeatWithBothMembersAndDeputies() {
        byte[] bytes = ElectionWriter.write(heartbeat(Slice.NONE, Ids.of(9), Ids.of(7)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(bytes));
    }

    @Example
    void rejectsAHeartbeatWithAnInvalidQuorum() {
        byte[] bytes = ElectionWriter.write(heartbeat(Slice.NONE, Ids.NONE, Ids.of(7, 8, 9)));
        int quorum = bytes.length - 1;
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, quorum, 1)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, quorum, 4)));
        assertInstanceOf(DecodeResult.Read.class, read(changed(bytes, quorum, 3)));
    }

    @Example
    void rejectsInvalidSlices() {
        byte[] bytes = ElectionWriter.write(heartbeat(new Slice(112, 0x8001, 1), Ids.NONE, Ids.NONE));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, SLICE, 113)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, SLICE + 4, 2)));
        byte[] empty = ElectionWriter.write(heartbeat(Slice.NONE, Ids.NONE, Ids.NONE));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(empty, SLICE, 1)));
    }

    @Example
    void rejectsAcksThatAreUnorderedOrOutOfRange() {
        ElectionMessage.Ack first = new ElectionMessage.Ack(4, 50, true);
        ElectionMessage.Ack second = new ElectionMessage.Ack(5, 50, false);
        byte[] bytes = ElectionWriter.write(new ElectionMessage.HeartbeatAcks(1, 2, 3, 4, List.of(first, second)));
        int place = bytes.length - 3;
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, place, 4)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, place, 3)));
        assertEquals(new DecodeResult.Rejected(DecodeError.RANGE), read(changed(bytes, place, 128)));
        assertInstanceOf(DecodeResult.Read.class, read(changed(bytes, place, 127)));
    }

    @Example
    void theLongestHeartbeatFitsIntoADatagram() {
        Ids members = Ids.of(LongStream.rangeClosed(1, Ids.MAX).toArray());
        byte[] bytes = ElectionWriter.write(heartbeat(new Slice(112, 0xFFFF, 0xFFFF), Ids.NONE, members));
        assertEquals(ElectionWriter.BYTES_MAX, bytes.length);
        assertTrue(bytes.length <= DatagramLayout.EXTENSION_BODY_BYTES);
    }

    private static ElectionMessage heartbeat(Slice slice, Ids deputies, Ids members) {
        return new ElectionMessage.Heartbeat(1, 2, 3, slice, 4, 5, 6, deputies, Electorate.of(members));
    }

    private static byte[] changed(ElectionMessage message, int at, int to) {
        return changed(ElectionWriter.write(message), at, to);
    }

    private static byte[] changed(byte[] bytes, int at, int to) {
        byte[] changed = bytes.clone();
        changed[at] = (byte) to;
        return changed;
    }
}
