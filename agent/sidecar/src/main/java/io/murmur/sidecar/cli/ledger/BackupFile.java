package io.murmur.sidecar.cli.ledger;

import io.murmur.config.text.Formats;
import io.murmur.disk.DraftFile;
import io.murmur.disk.Readers;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.backup.BackupFrame;
import io.murmur.ledger.backup.BackupReader;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads and writes local backup files. */
final class BackupFile {
    private BackupFile() {}

    /**
     * A backup's summary, as {@code --json} prints it.
     *
     * @param records the number of state machine records
     * @param counter the highest version or fencing token
     */
    record Description(
            String ledger, int shards, String taken, long keys, long records, long counter, String checksum) {

        String summary() {
            return keys + " keys and " + records + " records of ledger " + ledger + ", as of " + taken
                    + "; versions and fencing tokens up to " + counter;
        }
    }

    /** Produces the bytes of a backup. */
    interface Content<T> {
        T write(OutputStream out) throws IOException;
    }

    /** A completed backup, and the value that its {@link Content} returned. */
    record Written<T>(Description description, T result) {}

    /** Opens a backup for several passes, also if it is a pipe or {@code -}. */
    static FileChannel open(InputFile file) {
        try {
            return file.seekable();
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + file + ": " + why(e));
        }
    }

    /** Reads and verifies a backup from its start. */
    static Description read(InputFile file, FileChannel content, Consumer<BackupFrame.Rows> rows) {
        try {
            return describe(BackupReader.read(Channels.newInputStream(content.position(0)), rows));
        } catch (BackupReader.DamagedException e) {
            throw Failure.negative(file + " " + e.getMessage());
        } catch (LedgerException e) {
            throw Failure.negative(file + " is incomplete: " + e.getMessage());
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + file + ": " + why(e));
        }
    }

    /**
     * Writes a temporary file that only its owner can read, verifies it, and renames it. A failure leaves the old file
     * intact.
     */
    static <T> Written<T> write(Path file, Content<T> content) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw Failure.misuse(file + " is not a regular file");
        }
        try (DraftFile draft = new DraftFile(file, Readers.OWNER)) {
            draft.path().toFile().deleteOnExit();
            Written<T> written = writeAndVerify(draft.path(), content);
            draft.publish();
            return written;
        } catch (BackupReader.DamagedException e) {
            throw new Failure(Failure.UNREACHABLE, file + " was not written, because the backup " + e.getMessage());
        } catch (LedgerException e) {
            throw new Failure(Failure.UNREACHABLE, file + " was not written: " + e.getMessage());
        } catch (IOException e) {
            throw new Failure(Failure.UNWRITABLE, "cannot write " + file + ": " + why(e));
        }
    }

    private static <T> Written<T> writeAndVerify(Path temporary, Content<T> content) throws IOException {
        T result;
        try (OutputStream out = Files.newOutputStream(temporary)) {
            result = content.write(out);
        }
        try (InputStream in = Files.newInputStream(temporary)) {
            return new Written<>(describe(BackupReader.read(in, _ -> {})), result);
        }
    }

    private static Description describe(BackupReader.Summary summary) {
        BackupFrame.Origin origin = summary.origin();
        return new Description(
                origin.ledger(),
                origin.shards(),
                Formats.time(origin.epochMillis()),
                summary.keys(),
                summary.records(),
                summary.counter(),
                summary.checksum());
    }

    static String why(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(failure.getMessage());
        };
    }
}
