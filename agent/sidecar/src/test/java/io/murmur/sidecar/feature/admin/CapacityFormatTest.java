package io.murmur.sidecar.feature.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.config.Capacity;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.InitialCapacity;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class CapacityFormatTest {
    private static final String RECORD = "01" + "0000000002000000" + "0000000001000000" + "0000000000000007" + "0059"
            + "01" + "0000000000000001" + "0000000000000002" + "0000000000000003" + "00".repeat(64);

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }

    @Test
    void aRecordOfFormat1Opens() {
        var expected = new CapacityRecord(Capacity.of(32 << 20), 7, new KeyPermit(1, 2, 3, Bytes.of(new byte[64])));
        assertEquals(expected, CapacityRecord.read(bytes(RECORD)));
        assertEquals(bytes(RECORD), expected.encode());
    }

    @Test
    void anotherFormatOrAnImpossibleSizeIsIgnored() {
        assertNull(CapacityRecord.read(bytes("02" + RECORD.substring(2))));
        assertNull(CapacityRecord.read(bytes(RECORD.replace("0000000002000000", "0000000000000000"))));
        assertNull(CapacityRecord.read(bytes(RECORD.substring(0, 40))));
    }

    @Test
    void anInitialCapacityOfFormat1Opens() throws SwarmFileException {
        assertEquals(new InitialCapacity(8 << 20), SwarmFile.CAPACITY.parse("""
                -----BEGIN MURMUR CAPACITY-----
                AQAAAAAAgAAAEEcbbQ
                -----END MURMUR CAPACITY-----
                """));
    }
}
