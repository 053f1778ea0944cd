package io.murmur.sidecar.feature.enrol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.config.HostPort;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.testing.FuzzTarget;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32;

/** Any text is refused with a {@link JoinException}, or is a token that prints as itself. */
class JoinTokenFuzzProperties extends FuzzTarget {
    private static final String PREFIX = "murmur-join2-";

    @Override
    protected List<byte[]> seeds() {
        OwnerKey key = OwnerKey.of(new byte[OwnerKey.SECRET_BYTES], new Hasher());
        List<HostPort> addresses = List.of(HostPort.parse("ada.internal:7946"), HostPort.parse("[::1]:1"));
        String team = JoinToken.of(key, key.publicKey(), JoinToken.NO_END, addresses)
                .forTeam()
                .text();
        byte[] decoded = Base64.getUrlDecoder().decode(team.substring(PREFIX.length()));
        return List.of(
                team.getBytes(UTF_8),
                new JoinToken(key, addresses.getFirst()).text().getBytes(UTF_8),
                Arrays.copyOfRange(decoded, Short.BYTES, decoded.length - Integer.BYTES));
    }

    @Override
    protected void check(byte[] input) throws JoinException {
        checkText(new String(input, UTF_8));
        // No fuzzer guesses a checksum, so the input also serves as the fields.
        ByteBuffer token = ByteBuffer.allocate(Short.BYTES + input.length + Integer.BYTES);
        CRC32 checksum = new CRC32();
        checksum.update(token.putShort((short) token.capacity()).put(input).array(), 0, Short.BYTES + input.length);
        token.putInt((int) checksum.getValue());
        checkText(PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(token.array()));
    }

    private static void checkText(String text) throws JoinException {
        JoinToken token;
        try {
            token = JoinToken.parse(text);
        } catch (JoinException refused) {
            return;
        }
        JoinToken again = JoinToken.parse(token.text());
        assertEquals(token.text(), again.text());
        assertEquals(token.kind(), again.kind());
        assertFalse(token.seeds().isEmpty());
    }
}
