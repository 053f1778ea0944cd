package io.murmur.sidecar.api.http;

import io.murmur.config.text.FileVersion;
import io.murmur.disk.DurableFiles;
import java.io.IOException;
import java.lang.System.Logger;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The file of a Unix socket, whose permissions control who may connect. The socket is bound in a private directory and
 * moved into place once its permissions are set.
 */
final class SocketFile {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.http.SocketFile");

    private final Path file;
    private final Path directory;
    private @Nullable FileVersion published;

    SocketFile(Path file) {
        this.file = file.toAbsolutePath();
        this.directory = this.file.resolveSibling(this.file.getFileName() + ".new");
    }

    /**
     * Creates the private directory and returns the address to bind.
     *
     * @throws IOException if the file exists and is in use, or is not a socket
     */
    SocketPath prepare() throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            requireStale();
        }
        Path hidden = directory.resolve(file.getFileName());
        Files.deleteIfExists(hidden); // left by an agent that crashed at this step
        Files.deleteIfExists(directory);
        Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return new SocketPath(hidden);
    }

    /** Throws unless the file is a stale socket. */
    private void requireStale() throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isOther()) {
            throw new IOException(file + " exists and is not a socket");
        }
        try (SocketPath path = new SocketPath(file);
                SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false); // a listener with a full backlog is alive too
            var _ = channel.connect(path.address());
        } catch (ConnectException e) {
            return; // stale
        }
        throw new IOException("another program is listening on " + file);
    }

    /** Sets the permissions and moves the socket into place. */
    void publish(Set<PosixFilePermission> permissions) throws IOException {
        Path hidden = directory.resolve(file.getFileName());
        Files.setPosixFilePermissions(hidden, permissions);
        DurableFiles.rename(hidden, file);
        published = FileVersion.of(file);
        Files.delete(directory);
    }

    /** Removes the file, unless another agent has replaced it. */
    void remove() {
        if (published == null || !Objects.equals(FileVersion.of(file), published)) {
            return;
        }
        try {
            Files.delete(file);
        } catch (IOException e) {
            LOG.log(Logger.Level.DEBUG, "cannot remove {0}; the next agent will replace it", file);
        }
    }
}
