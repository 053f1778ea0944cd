package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class DepartureCodecTest {
    private final Departure departure =
            new Departure(new Member(7, new Address(0, 1, 2), 3, Status.DEAD, "ada", new Zone("eu")), 4);
    private final byte[] saved =
            DepartureCodec.bytes(List.of(departure)).values().iterator().next();

    @Test
    void aRecordThatEndsBeforeItsZoneIsCorrupt() throws CorruptException {
        assertEquals(departure, DepartureCodec.read(7, saved));
        for (int length = 0; length < saved.length - "eu".length(); length++) {
            byte[] truncated = Arrays.copyOf(saved, length);
            assertThrows(CorruptException.class, () -> DepartureCodec.read(7, truncated));
        }
    }

    @Test
    void aNameThatIsLongerThanItsRecordIsCorrupt() {
        saved[2 * Long.BYTES + Address.BYTES] = (byte) 0xFF;

        assertThrows(CorruptException.class, () -> DepartureCodec.read(7, saved));
    }
}
