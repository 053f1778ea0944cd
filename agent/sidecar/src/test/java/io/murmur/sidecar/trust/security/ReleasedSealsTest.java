package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Every release accepts shared seals as the first release that makes them writes them. */
class ReleasedSealsTest {
    /** The second of three entries that one signature covers. */
    private static final String SECOND = """
            a10001a28672cc0001c641aa0ef09419a808000200026b31763103a107bff3ce10be1d70dd18e74bc09967e4d6309ba50d5f1d
            dc8664125531b8770c92ce47d338e94efa406eb759ad1616a0a1db6b8d8bbf6f746c6e3b74f0f32fd6496c224c79c7f7ab09b8
            e26b8ae1e8ef32b224df39fb0bdd30b03be6fa001382864d7d749ad27e6b92ab8b681b1b4093cfa87fdb2e7a63c6e846d2b287
            c6e1f6579f32c126fa555ff218805e515582273533f509661b102ef24fe38f5c79df
            """;

    @Test
    void acceptsAReleasedSharedSeal() {
        byte[] bytes = HexFormat.of().parseHex(SECOND.replaceAll("\\s", ""));
        Hasher hasher = new Hasher();
        Entry entry = assertInstanceOf(
                        Entry.Decoding.Decoded.class, Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT))
                .entry();
        assertEquals("k1", entry.keyText());
        assertTrue(new SealVerifier(hasher, 1).genuine(entry));
    }
}
