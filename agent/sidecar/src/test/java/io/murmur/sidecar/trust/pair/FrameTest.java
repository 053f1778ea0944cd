package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.path.Frame;
import io.murmur.protocol.roster.Addressee;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.PairKey;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Frames pass only between agents that have admitted each other. */
class FrameTest {
    private final Wire wire = new Wire();
    private final Wire.End client = wire.start(1, 3);
    private final Wire.End relay = wire.start(2, 3);

    /** Returns the frames that reach the network, after any handshake. */
    private List<byte[]> sendFrame() {
        Bytes sealed = wire.seal(2, wire.probe(1));
        ByteBuffer frame = ByteBuffer.allocate(SecureChannel.FRAME_BYTES + sealed.length());
        new Frame(relay.address, Frame.Kind.SEND, 1, Wire.address(3)).write(frame);
        client.send(
                relay.address, Bytes.of(frame.putLong(0).put(sealed.toArray()).array()));
        return wire.settle().stream()
                .map(packet -> packet.bytes().toArray())
                .filter(bytes -> Frame.startsWith(bytes[0]))
                .toList();
    }

    private @Nullable PairKey open(byte[] frame) {
        return relay.channel.openFrame(client.address, frame, 0, frame.length);
    }

    @Test
    void aFrameNamesItsSenderUntilThatIsEvicted() {
        byte[] frame = sendFrame().getFirst();
        assertEquals(client.owner.id(), Objects.requireNonNull(open(frame)).peer());

        relay.channel.evictIf(_ -> true);
        assertNull(open(frame));

        wire.settle(); // the reset, and a new handshake
        assertEquals(
                client.owner.id(),
                Objects.requireNonNull(open(sendFrame().getFirst())).peer());
    }

    @Test
    void aFrameOfAStrangerGetsNoResponse() {
        assertNull(open(new byte[200]));
        assertEquals(List.of(), wire.settle());
    }

    @Test
    void aRelayThatAnswersTheGreetingItselfGetsNothingForAnotherAgent() {
        for (int attempt = 0; attempt < 2; attempt++) {
            client.send(new Addressee(42, relay.address), wire.probe(client.owner.id()));
            wire.settle();
            wire.pass(Wire.SECOND);
        }
        Bytes own = client.send(new Addressee(relay.owner.id(), relay.address), wire.probe(client.owner.id()));
        wire.settle();

        assertEquals(List.of(own), relay.received);
    }

    @Test
    void noFrameGoesToAnAddressThatProvesNoKey() {
        wire.start(
                2,
                "envelopeMin: 3",
                new SecureChannel.Keys(
                        Keyring.of("murmur", List.of(Keyring.generate(Wire.RANDOM))), Wire.newKey(), Admission.OPEN));
        assertEquals(List.of(), sendFrame());
    }
}
