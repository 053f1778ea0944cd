package io.murmur.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestContext;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.WeightRule;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which messages count towards a voter's presence, and which move its address. */
class VoterPresenceTest {
    private static final Address HOME = Swarm.address(50);
    private static final Address ELSEWHERE = Swarm.address(51);

    private final Hasher hasher = new Hasher();
    private final Bytes key = DecidingSwarm.key(1);
    private final long id = VoterDirectory.identity(key, hasher).prefix();
    private final TestContext context = new TestContext(1, 3);
    private final VoterDirectory directory = new VoterDirectory(
            context.local,
            Epoch.named(null, 1, Hash.ZERO, WeightRule.BALANCED, List.of(new Nominee(key, 1, "one")), hasher));

    private void publish(Address address) {
        RecordWriter value =
                new RecordWriter().u64(address.high()).u64(address.low()).u16(address.port());
        directory.onAddressEntry(id, value.toBytes());
    }

    @Test
    void anUnsignedMessageCountsOnlyFromTheKnownAddress() {
        assertEquals(-1, directory.authenticate(id, ELSEWHERE, -1));
        assertNull(directory.address(0));
        publish(HOME);
        assertEquals(-1, directory.authenticate(id, ELSEWHERE, 1));
        assertEquals(0, directory.authenticate(id, HOME, -1));
    }

    @Test
    void aSignatureDoesNotOverrideAnAddressEntry() {
        assertEquals(0, directory.authenticate(id, ELSEWHERE, 0));
        assertEquals(ELSEWHERE, directory.address(0));
        publish(HOME);
        assertEquals(0, directory.authenticate(id, ELSEWHERE, 0));
        assertEquals(HOME, directory.address(0));
    }

    @Test
    void aProvenSenderNeedsNoSignature() {
        context.host.proveSenders();
        publish(HOME);
        assertEquals(0, directory.authenticate(id, ELSEWHERE, -1));
        assertEquals(ELSEWHERE, directory.address(0));
    }
}
