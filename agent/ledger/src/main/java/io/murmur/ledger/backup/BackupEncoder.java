package io.murmur.ledger.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Turns frames into the bytes of a backup file: a first line, each frame behind its length, and the SHA-256 of it all. */
final class BackupEncoder {
    static final String FIRST_LINE = "murmur ledger backup 1\n";
    static final int CHECKSUM_BYTES = 32;

    /** A frame of rows is the body of one request of a restore, so it stays well below the default of {@code api.bodyMax}. */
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
