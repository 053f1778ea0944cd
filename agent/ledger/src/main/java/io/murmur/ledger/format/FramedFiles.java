package io.murmur.ledger.format;

import io.murmur.disk.DraftFile;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Files of frames: each has its length, its CRC-32C and one encoded value. An empty frame ends the file. */
public final class FramedFiles {

    private FramedFiles() {}

    /** Creates or replaces a file, atomically and durably. */
    public static <T> void replace(Path file, RecordFormat<T> format, List<T> values) throws IOException {
        try (DraftFile draft = new DraftFile(file, Readers.ALL)) {
            writeFrames(draft.path(), format, values);
            draft.publish();
        }
    }

    /** Writes and syncs a file that is renamed later. A failed write leaves no file. */
    public static <T> void write(Path file, RecordFormat<T> format, List<T> values) throws IOException {
        try {
            writeFrames(file, format, values);
            DurableFiles.sync(file);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static <T> void writeFrames(Path file, RecordFormat<T> format, List<T> values) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            for (T value : values) {
                writeFrame(out, format.encode(value));
            }
            writeFrame(out, new byte[0]);
        }
    }

    public static <T> List<T> read(Path file, RecordFormat<T> format) throws IOException {
        List<T> values = new ArrayList<>();
        long size = Files.size(file);
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            for (byte[] frame = readFrame(in, size); frame.length > 0; frame = readFrame(in, size)) {
                values.add(format.decode(frame));
            }
            if (in.read() >= 0) {
                throw new IOException(file + " is damaged: bytes follow its end");
            }
            return values;
        } catch (EOFException | IllegalArgumentException _) {
            throw new IOException(file + " is damaged, or of a newer release");
        }
    }

    /**
     * Returns whether a file exists and all its frames are intact. They are not decoded, so this works across releases.
     */
    public static boolean isIntact(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            long size = Files.size(file);
            byte[] frame;
            do {
                frame = readFrame(in, size);
            } while (frame.length > 0);
            return in.read() < 0;
        } catch (NoSuchFileException | EOFException | IllegalArgumentException _) {
            return false;
        }
    }

    /** Returns the value in the first frame of a file, unless the file is missing or that frame is damaged. */
    public static <T> Optional<T> readFirst(Path file, RecordFormat<T> format) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            return Optional.of(format.decode(readFrame(in, Files.size(file))));
        } catch (NoSuchFileException | EOFException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns an encoded value as one frame. */
    public static byte[] frame(byte[] value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeFrame(out, value);
        return out.toByteArray();
    }

    /** Lists the entries of a directory whose names have a prefix. A missing directory counts as empty. */
    public static List<Path> list(Path directory, String prefix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.filter(path -> path.toFile().getName().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    private static void writeFrame(OutputStream out, byte[] frame) throws IOException {
        out.write(ByteBuffer.allocate(8)
                .putInt(frame.length)
                .putInt(checksum(frame))
                .array());
        out.write(frame);
    }

    private static byte[] readFrame(DataInputStream in, long fileBytes) throws IOException {
        int length = in.readInt();
        int checksum = in.readInt();
        if (length < 0 || length > fileBytes) {
            throw new EOFException();
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        if (checksum(frame) != checksum) {
            throw new IllegalArgumentException("wrong checksum");
        }
        return frame;
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
