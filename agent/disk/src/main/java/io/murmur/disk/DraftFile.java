package io.murmur.disk;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The next content of a file, under a temporary name beside it. Closing discards it, unless it is published. */
public final class DraftFile implements Closeable {
    private static final String PREFIX = ".murmur-";
    private static final String SUFFIX = ".draft";

    /** A younger draft may be that of another process. */
    private static final long ABANDONED_MILLIS = 3_600_000;

    private final Path file;
    private final Path path;

    /** Creates an empty draft. Its name is unique, because several processes may replace one file. */
    public DraftFile(Path file, Readers readers) throws IOException {
        deleteAbandoned(DurableFiles.parent(file));
        this.file = file;
        this.path =
                Files.createFile(file.resolveSibling(PREFIX + UUID.randomUUID() + SUFFIX), readers.attributes(file));
    }

    /** Deletes what crashes have left, as far as this user may. */
    private static void deleteAbandoned(Path directory) {
        File[] drafts = directory.toFile().listFiles((_, name) -> name.startsWith(PREFIX) && name.endsWith(SUFFIX));
        for (File draft : drafts == null ? new File[0] : drafts) {
            if (Math.abs(System.currentTimeMillis() - draft.lastModified()) > ABANDONED_MILLIS) {
                var _ = draft.delete();
            }
        }
    }

    /** Returns where to write the content. */
    public Path path() {
        return path;
    }

    /** Creates or replaces the file, atomically and durably. */
    public void publish() throws IOException {
        DurableFiles.sync(path);
        DurableFiles.rename(path, file);
    }

    /** Publishes by a hard link, which unlike a rename fails if another process has just created the file. */
    void publishNew() throws IOException {
        DurableFiles.sync(path);
        try {
            Files.createLink(file, path);
        } catch (FileAlreadyExistsException _) {
            throw new FileAlreadyExistsException(file.toString());
        } catch (UnsupportedOperationException | FileSystemException _) {
            Files.move(path, file); // without hard links, the check is not atomic
        }
        close(); // ahead of the sync, so that a secret keeps no second name
        DurableFiles.sync(DurableFiles.parent(file));
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
