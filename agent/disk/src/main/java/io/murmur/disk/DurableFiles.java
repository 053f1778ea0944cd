package io.murmur.disk;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** File operations that are on disk when they return. A crash during one never leaves a partial file. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Creates or replaces a file. {@link DraftFile} does so for content that is streamed. */
    public static void replace(Path file, byte[] content, Readers readers) throws IOException {
        try (DraftFile draft = new DraftFile(file, readers)) {
            Files.write(draft.path(), content);
            draft.publish();
        }
    }

    /**
     * Creates a file.
     *
     * @throws FileAlreadyExistsException if it exists; it is left unchanged
     */
    public static void create(Path file, byte[] content, Readers readers) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(file.toString()); // even if there is no room for a draft
        }
        try (DraftFile draft = new DraftFile(file, readers)) {
            Files.write(draft.path(), content);
            draft.publishNew();
        }
    }

    /** Creates a directory and its missing ancestors, and returns it. */
    public static Path createDirectories(Path directory) throws IOException {
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = parent(existing);
        }
        Files.createDirectories(directory);
        for (Path created = directory.toAbsolutePath(); !created.equals(existing); created = parent(created)) {
            sync(parent(created));
        }
        return directory;
    }

    /** Atomically renames a file or a directory, replacing the target. The caller syncs its content first. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(parent(to));
    }

    /** Syncs a file's content, or a directory's names where the system allows that. */
    public static void sync(Path path) throws IOException {
        // A FileChannel would fail in a thread that is interrupted, as those of Ratis are.
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(path)) {
            channel.force(true);
        } catch (IOException e) {
            // Windows opens no directory, and some network file systems answer EINVAL.
            boolean unsupported = e instanceof AccessDeniedException
                    || String.valueOf(e.getMessage()).matches("(Invalid argument|Operation not supported).*");
            if (!unsupported || !Files.isDirectory(path)) {
                throw e;
            }
        }
    }

    /** Returns the directory that holds a path, which may be relative. The root holds itself. */
    public static Path parent(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }
}
