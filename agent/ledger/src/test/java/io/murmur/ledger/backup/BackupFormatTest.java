package io.murmur.ledger.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.wire.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupFormatTest {
    private static final BackupFrame.Origin ORIGIN = new BackupFrame.Origin("00000000000000ab", 3, 1000);
    private static final BackupFrame.Rows ROWS = new BackupFrame.Rows(List.of(
            new LedgerValue("\0mbook\0oil\0best", Bytes.of(new byte[] {0, -1}), 4),
            new LedgerValue("zürich", Bytes.NONE, 7)));
    private static final byte[] VERSION_ONE = HexFormat.of()
            .parseHex("6d75726d7572206c6564676572206261636b757020310a000000160200203030303030303030303030303030"
                    + "616206d00f000000210202041e006d626f6f6b006f696c00626573740400ff080e7ac3bc72696368000e0000"
                    + "00030204123c5576bbce4b61a7fef02a1134b12a515a5d18eb63d801e78a1d6e32443210e7");

    @Test
    void aBackupOfVersionOneIsReadAndWritten() throws IOException {
        List<BackupFrame> read = new ArrayList<>();
        BackupReader.Summary summary = BackupReader.read(new ByteArrayInputStream(VERSION_ONE), read::add);
        assertEquals(List.of(ROWS), read);
        assertEquals(new BackupReader.Summary(ORIGIN, 1, 1, 9, summary.checksum()), summary);
        assertArrayEquals(VERSION_ONE, encode(ORIGIN, ROWS, new BackupFrame.End(9)));
    }

    @Test
    void aBackupWithAnyBitChangedOrAnyOtherLengthIsRejected() {
        for (int bit = 0; bit < 8 * VERSION_ONE.length; bit++) {
            byte[] changed = VERSION_ONE.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            assertRejected(changed);
            assertRejected(Arrays.copyOf(VERSION_ONE, bit / 8));
        }
        assertRejected(Arrays.copyOf(VERSION_ONE, VERSION_ONE.length + 1));
    }

    @Test
    void anAbortedBackupReportsTheReason() {
        byte[] aborted = encode(ORIGIN, ROWS, new BackupFrame.Aborted("shard 2 is gone"));
        assertEquals(
                "the backup was aborted: shard 2 is gone",
                assertThrows(LedgerException.class, () -> BackupReader.read(new ByteArrayInputStream(aborted), _ -> {}))
                        .getMessage());
    }

    private static void assertRejected(byte[] bytes) {
        assertThrows(
                BackupReader.DamagedException.class, () -> BackupReader.read(new ByteArrayInputStream(bytes), _ -> {}));
    }

    private static byte[] encode(BackupFrame... frames) {
        BackupEncoder encoder = new BackupEncoder();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List.of(frames).forEach(frame -> out.writeBytes(encoder.encode(frame)));
        return out.toByteArray();
    }
}
