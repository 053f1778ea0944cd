package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.KeyAgreement;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PairKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The bytes of version 3 stay readable. They were computed from the specification, with libsodium's X25519. */
class PairFormatTest {
    private static final byte[] KEY =
            HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f");
    private static final long SENT_MILLIS = 1_797_552_000_000L;
    private static final String CONFIRM =
            "43ecd314c173737373737373737373737373737373000000005c9c056c1f7168b8abb15cafff5e5c9e81c5ce25441f18e8e3"
                    + "a80a2ef2479d22e4fcbfdc0124a8cc8f4c596c9a9903a264ee7be56e255be750849aef1ac99cf2852f24cc4008d86a722d4f"
                    + "aaf20b972230307aa00e8cbbeceb1a360897e1b2d1d885d8721f2ac1def975f9a5b714147bc06f2a0d42cc2981c9907cf01d"
                    + "c86062c64d8fd52816408a276234c5dd006f39a3f2af2c74f51bda3f98dae78cfdb5f639";
    private static final String DATAGRAM =
            "03ecd314c1b63213ced4508c98b9c633fc49dbb6be000000002e174f1daba446ed28e87296be9e8ffdb4500370305ddb45e7"
                    + "4ec22b330e5c21d0660a0e7012f8e8eb8f4c5eb85ba9de5f3a";

    private final Envelope envelope = new Envelope(
            Keyring.of("fixture", List.of(Base64.getEncoder().encodeToString(KEY))),
            new Envelope.Settings(1_200, 16),
            new SecureRandom(),
            () -> SENT_MILLIS);

    @Test
    void aConfirmYieldsTheKeyThatOpensTheDatagramAfterIt() {
        Bytes message = open(CONFIRM, null);
        Greeting.Confirm confirm = (Greeting.Confirm)
                Objects.requireNonNull(Greeting.decode(message.at(0), message.part(1, message.length() - 1)));
        PairKey pair = Objects.requireNonNull(PairKey.derive(
                new KeyAgreement(OwnerKey.of(KEY, new Hasher())),
                PairKey.Role.RESPONDER,
                confirm.sender().publicKey(),
                Greeter.transcript(confirm.initiatorCookie(), confirm.responderCookie(), confirm.sender())));

        assertEquals("passport", text(confirm.sender().credential()));
        assertTrue(pair.isProvenBy(confirm.proof()));
        assertEquals("a datagram of this release", text(open(DATAGRAM, pair)));
        assertEquals(pair.incomingSession(), envelope.session());
        assertEquals(SENT_MILLIS, envelope.sentMillis());
    }

    @Test
    void theOtherGreetingsKeepTheirLayout() {
        Bytes first = ascii("i".repeat(Cookies.BYTES));
        Bytes second = ascii("r".repeat(Cookies.BYTES));
        Credentials sender = new Credentials(ascii("k".repeat(32)), ascii("passport"));

        assertLayout("\1" + text(first), new Greeting.Hello(first, true));
        assertLayout("\2" + text(first), new Greeting.Hello(first, false));
        assertLayout(
                "\3" + text(first) + text(second) + "k".repeat(32) + "passport",
                new Greeting.Response(first, second, sender));
        assertLayout("\5" + text(first) + "REVOKED", new Greeting.Denial(first, Refusal.REVOKED));
        assertLayout("\6abcdefgh", new Greeting.Reset(0x6162636465666768L));
        assertLayout("\7abcdefghijkl", new Greeting.Replay(0x6162636465666768L, 0x696A6B6C));
    }

    private static void assertLayout(String bytes, Greeting greeting) {
        assertEquals(ascii(bytes), greeting.encode());
        assertEquals(greeting, Greeting.decode(bytes.charAt(0), ascii(bytes.substring(1))));
    }

    private Bytes open(String hex, @Nullable PairKey pair) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        assertEquals(OpenResult.OPENED, envelope.open(bytes, 0, bytes.length, _ -> pair));
        return Bytes.copyOf(envelope.plain(), Envelope.STAMP_BYTES, envelope.length());
    }

    private static Bytes ascii(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.US_ASCII);
    }
}
