package io.murmur.sim.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.murmur.disk.DraftFile;
import io.murmur.disk.Readers;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** The checkpoint file format: a magic string, the writer's Murmur version, the content, and a CRC32C of all three. */
public final class SnapshotFile {
    private static final byte[] MAGIC = "murmur swarm\n".getBytes(UTF_8);
    private static final int BUFFER_BYTES = 1 << 20;

    private SnapshotFile() {}

    /**
     * Writes a checkpoint. An existing file is replaced only once the new one is complete.
     *
     * @param version Murmur's version; only the same version can read the file
     */
    public static void write(Path file, String version, Consumer<Output> content) throws IOException {
        try (DraftFile draft = new DraftFile(file, Readers.ALL)) {
            try (OutputStream bytes = Files.newOutputStream(draft.path())) {
                CheckedOutputStream summed = new CheckedOutputStream(bytes, new CRC32C());
                summed.write(MAGIC);
                new DataOutputStream(summed).writeUTF(version);
                Output output = new Output(summed, BUFFER_BYTES);
                content.accept(output);
                output.flush();
                new DataOutputStream(bytes).writeLong(summed.getChecksum().getValue());
            }
            draft.publish();
        }
    }

    /**
     * Opens a checkpoint for reading.
     *
     * @throws SnapshotException if the file is not a checkpoint, is corrupt, or has another version
     */
    public static Input open(Path file, String version) throws IOException {
        check(file, version);
        InputStream bytes = Files.newInputStream(file);
        bytes.skipNBytes(MAGIC.length);
        new DataInputStream(bytes).readUTF();
        return new Input(bytes, BUFFER_BYTES);
    }

    private static void check(Path file, String version) throws IOException {
        long left = Files.size(file) - Long.BYTES;
        CRC32C sum = new CRC32C();
        try (DataInputStream bytes = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (left < MAGIC.length + 2 || !Arrays.equals(bytes.readNBytes(MAGIC.length), MAGIC)) {
                throw new SnapshotException("is no swarm that Murmur has saved");
            }
            int length = bytes.readUnsignedShort();
            String writer = new String(bytes.readNBytes(length), UTF_8);
            if (!writer.equals(version)) {
                throw new SnapshotException("was saved by Murmur " + writer
                        + ", and only that version can resume from it; this is " + version);
            }
        }
        try (InputStream bytes = Files.newInputStream(file)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            while (left > 0) {
                int read = bytes.readNBytes(buffer, 0, (int) Math.min(buffer.length, left));
                sum.update(buffer, 0, read);
                left -= read;
            }
            if (new DataInputStream(bytes).readLong() != sum.getValue()) {
                throw new SnapshotException("is damaged: its checksum is wrong");
            }
        }
    }
}
