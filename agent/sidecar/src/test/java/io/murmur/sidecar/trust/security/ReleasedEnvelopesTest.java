package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Datagrams that released agents encrypted. */
class ReleasedEnvelopesTest {
    private static final byte[] KEY =
            HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f");

    private final Envelope receiver = new Envelope(
            Keyring.of("fixture", List.of(Base64.getEncoder().encodeToString(KEY))),
            new Envelope.Settings(1_200, 16),
            new SecureRandom(),
            () -> 1_797_552_000_000L);

    @Test
    void versionTwoOpens() {
        assertEquals(
                OpenResult.OPENED,
                open("02ecd314c1ca09d21676c534826536968a32e3b808000000009ea3fef5b73147516735121b5b5e3baa616b1c61"
                        + "7fea06e23a42071f0e57bc706a898c1a56c0e3f42fa94f2982af67d43435"));
        assertEquals(1_797_552_000_000L, receiver.sentMillis());
        String opened =
                new String(receiver.plain(), Envelope.STAMP_BYTES, receiver.length(), StandardCharsets.US_ASCII);
        assertEquals("a datagram of this release", opened);
    }

    @Test
    void versionFourOpens() {
        assertEquals(
                OpenResult.OPENED,
                open("04ecd314c1273dbdf5ca0bd22dfce406959d87051f0000000050e724e8edece82afdf0f89f7f3bde96212f04"
                        + "67696f2dc777f1b11d06a9051e08814ced378fe16e36cb93632643c9979f80"));
        assertEquals(1_797_552_000_000L, receiver.sentMillis());
    }

    @Test
    void anUnknownVersionIsRejectedAsSuch() {
        assertEquals(OpenResult.OTHER_VERSION, open("05ecd314c1" + "00".repeat(60)));
    }

    @Test
    void theStampAnnouncesTheCapabilitiesInverted() {
        byte[] sealed = new byte[1_200];
        int length = receiver.seal(2, new byte[Envelope.STAMP_BYTES + 1], Envelope.STAMP_BYTES, 1, sealed);
        assertEquals(OpenResult.OPENED, receiver.open(sealed, 0, length));
        assertEquals("fff0", HexFormat.of().formatHex(receiver.plain(), 0, 2));
    }

    private OpenResult open(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        return receiver.open(bytes, 0, bytes.length);
    }
}
