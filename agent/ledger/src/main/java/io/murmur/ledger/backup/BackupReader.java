package io.murmur.ledger.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.state.StepRules;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** Reads and verifies a backup, with one frame in memory at a time. */
public final class BackupReader {
    private static final int FRAME_BYTES_MAX = LedgerLimits.TRANSACTION_BYTES_MAX;

    /**
     * A summary of a backup's content.
     *
     * @param records the number of state machine records, which {@code keys} excludes
     * @param counter the highest version or fencing token issued
     * @param checksum the SHA-256 at the end of the file
     */
    public record Summary(BackupFrame.Origin origin, long keys, long records, long counter, String checksum) {}

    /** The input is not an intact backup. The message is worded to follow the file name. */
    public static final class DamagedException extends IOException {
        DamagedException(String message) {
            super(message);
        }
    }

    private final MessageDigest digest = BackupEncoder.sha256();
    private final DataInputStream in;

    private BackupReader(InputStream bytes) {
        in = new DataInputStream(new DigestInputStream(new BufferedInputStream(bytes), digest));
    }

    /**
     * Reads an entire backup. The rows are unverified until this method returns.
     *
     * @throws LedgerException if the sending agent aborted the backup
     */
    public static Summary read(InputStream bytes, Consumer<BackupFrame.Rows> rows) throws IOException {
        try {
            return new BackupReader(bytes).read(rows);
        } catch (EOFException _) {
            throw new DamagedException("is damaged: its end is missing");
        }
    }

    private Summary read(Consumer<BackupFrame.Rows> consumer) throws IOException {
        byte[] firstLine = BackupEncoder.FIRST_LINE.getBytes(US_ASCII);
        if (!Arrays.equals(firstLine, in.readNBytes(firstLine.length))
                || !(next() instanceof BackupFrame.Origin origin)) {
            throw new DamagedException("is not a backup of a ledger, or is one of a newer release");
        }
        long keys = 0;
        long all = 0;
        while (true) {
            switch (next()) {
                case BackupFrame.Rows frame -> {
                    keys += frame.rows().stream()
                            .filter(row -> StepRules.isKey(row.key()))
                            .count();
                    all += frame.rows().size();
                    consumer.accept(frame);
                }
                case BackupFrame.End(long counter) -> {
                    return new Summary(origin, keys, all - keys, counter, checksum());
                }
                case BackupFrame.Aborted(String why) ->
                    throw new LedgerException(LedgerException.Reason.UNAVAILABLE, "the backup was aborted: " + why);
                case BackupFrame.Origin _ -> throw new DamagedException("is damaged: it begins twice");
            }
        }
    }

    private BackupFrame next() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new DamagedException("is damaged: a frame has an impossible length");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        try {
            BackupFrame frame = BackupFrame.FORMAT.decode(bytes);
            if (frame instanceof BackupFrame.Rows(List<LedgerValue> rows)) {
                rows.forEach(StepRules::checkRow);
            }
            return frame;
        } catch (IllegalArgumentException | LedgerException _) {
            throw new DamagedException("is damaged: a frame cannot be read");
        }
    }

    private String checksum() throws IOException {
        byte[] computed = digest.digest();
        byte[] stated = new byte[BackupEncoder.CHECKSUM_BYTES];
        in.readFully(stated);
        if (!Arrays.equals(computed, stated)) {
            throw new DamagedException("is damaged: its checksum is wrong");
        }
        if (in.read() >= 0) {
            throw new DamagedException("is damaged: bytes follow its end");
        }
        return HexFormat.of().formatHex(stated);
    }
}
