package io.murmur.sidecar.feature.enrol;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of the {@link EnrolmentLog} on disk, as a sequence of sized pages. An enrolment therefore costs one append. Not
 * thread-safe.
 */
final class PageFile {
    static final String SUFFIX = ".page";

    private final Path path;

    /** The bytes that this run has synced. */
    private int length;

    PageFile(Path path) {
        this.path = path;
    }

    /** Ignores a partial append, for which no passport was returned. */
    List<Enrollee> read() throws IOException {
        RecordReader from = new RecordReader(Bytes.of(Files.readAllBytes(path)));
        List<Enrollee> page = new ArrayList<>();
        boolean more = true;
        while (more) {
            more = page.addAll(Enrollee.decode(from.sized(from.remaining())));
        }
        if (page.isEmpty()) {
            throw new IOException("it is damaged");
        }
        return page;
    }

    /** Saves a page that has grown by its last enrolment. */
    void save(List<Enrollee> page) throws IOException {
        int offset = Files.isRegularFile(path) ? length : 0;
        byte[] bytes = new RecordWriter()
                .sized(Enrollee.encode(offset == 0 ? page : List.of(page.getLast())))
                .toArray();
        length = 0; // after a failure, the next save replaces the file
        if (offset == 0) {
            DurableFiles.createDirectories(DurableFiles.parent(path));
            DurableFiles.replace(path, bytes, Readers.OWNER);
        } else {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.seek(offset);
                file.write(bytes);
                file.getFD().sync();
            }
        }
        length = offset + bytes.length;
    }

    void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException harmless) {
            // the next start publishes the page again, and readers drop duplicates
        }
    }
}
