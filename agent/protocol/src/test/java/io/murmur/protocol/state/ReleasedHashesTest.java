package io.murmur.protocol.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that entries and states hash the same in every release, because mixed swarms must converge. The values are the
 * example in {@code docs/internals/protocol/entries.md}, and can be reproduced from that page alone.
 */
class ReleasedHashesTest {
    private static final String ENTRY = "0001a28672cc010003112233445566778808000200026b317631";

    private final Hasher hasher = new Hasher();

    private Entry entry(long millis, Scope scope, String key, String value) {
        Origin origin = new Origin(Version.of(millis, 3), 0x1122334455667788L, scope);
        return Entry.put(
                origin, key.getBytes(StandardCharsets.US_ASCII), value.getBytes(StandardCharsets.US_ASCII), hasher);
    }

    private Entry swarmEntry() {
        return entry(1_797_552_000_001L, Scope.SWARM, "k1", "v1");
    }

    private static String hex(Hash hash) {
        byte[] bytes = new byte[Hash.BYTES];
        hash.write(bytes, 0);
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void anEntryHasItsReleasedHashes() {
        Entry entry = swarmEntry();
        byte[] bytes = entry.encode();
        assertEquals(ENTRY, HexFormat.of().formatHex(bytes));
        assertEquals("56e76df1a4148d86e0b315aeda2523d41608f665249bf8662a69c1320c3d7e2d", hex(entry.key()));
        assertEquals("2562c9ff7e3fca4acb3cfbaf89e5e3e1caf8cc0f9ec1930c88214bbea8370002", hex(entry.contentHash()));
        assertEquals("0dbef2f844632575a361fc5f399ebe12481bf66cc705f0f1767105917a73fcec", hex(entry.hash()));
    }

    @Test
    void aStateHasItsReleasedRoots() {
        Entry groupEntry = entry(1_797_552_000_000L, Scope.GROUP, "k0", "v0");
        State state = State.empty(Limits.DEFAULT).apply(List.of(groupEntry, swarmEntry()));
        assertEquals(
                "1cd4930f5710d3d60eeabd011f56c4ecc97d1421dfcc79f82c0c3a2d2300f6f8",
                hex(state.root(Scope.GROUP, hasher)));
        assertEquals(
                "e4a47cacbf59f499a2f21160687ab0465ebfa5637e598aff33a4dd2338c378f5",
                hex(state.root(Scope.SWARM, hasher)));
    }
}
