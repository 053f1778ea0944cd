package io.murmur.ledger.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Encodes a backup file: a header line, length-prefixed frames, and a SHA-256 over both. */
final class BackupEncoder {
    static final String FIRST_LINE = "murmur ledger backup 1\n";
    static final int CHECKSUM_BYTES = 32;

    /** A restore sends each frame as one request body, so this is well below the default {@code api.bodyMax}. */
    static final int ROWS_BYTES = 256 << 10;

    private final MessageDigest digest = sha256();

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    byte[] encode(BackupFrame frame) {
        byte[] before = frame instanceof BackupFrame.Origin ? FIRST_LINE.getBytes(US_ASCII) : new byte[0];
        byte[] value = BackupFrame.FORMAT.encode(frame);
        boolean last = frame instanceof BackupFrame.End;
        ByteBuffer bytes =
                ByteBuffer.allocate(before.length + Integer.BYTES + value.length + (last ? CHECKSUM_BYTES : 0));
        bytes.put(before).putInt(value.length).put(value);
        digest.update(bytes.array(), 0, bytes.position());
        return last ? bytes.put(digest.digest()).array() : bytes.array();
    }
}
