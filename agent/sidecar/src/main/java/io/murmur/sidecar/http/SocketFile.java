package io.murmur.sidecar.http;

import io.murmur.config.text.FileVersion;
import java.io.IOException;
import java.lang.System.Logger;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The file of a Unix socket. Its permissions say which users may connect. So the socket is made in a folder that only this user
 * may enter, and gets its place when it has its permissions.
 */
final class SocketFile {
    private static final Logger LOG = System.getLogger(SocketFile.class.getName());

    private final Path file;
    private final Path folder;
    private @Nullable FileVersion published;

    SocketFile(Path file) {
        this.file = file.toAbsolutePath();
        this.folder = this.file.resolveSibling(this.file.getFileName() + ".new");
    }

    /**
     * Returns where the socket is to be made.
     *
     * @throws IOException if another agent answers at the file, or it is no socket
     */
    UnixDomainSocketAddress begin() throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            refuseLive();
        }
        Path hidden = folder.resolve(file.getFileName());
        Files.deleteIfExists(hidden); // of an agent that died at this moment
        Files.deleteIfExists(folder);
        Files.createDirectory(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return UnixDomainSocketAddress.of(hidden);
    }

    /** Refuses to take the place of anything but the socket of a dead agent. */
    private void refuseLive() throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isOther()) {
            throw new IOException(file + " is there already, and is no socket");
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false); // one that is too busy to accept is alive, too
            var _ = channel.connect(UnixDomainSocketAddress.of(file));
        } catch (ConnectException e) {
            return; // nobody listens there
        }
        throw new IOException("another program listens at " + file + " already");
    }

    /** Gives the socket its permissions and its place. */
    void publish(Set<PosixFilePermission> permissions) throws IOException {
        Path hidden = folder.resolve(file.getFileName());
        Files.setPosixFilePermissions(hidden, permissions);
        Files.move(hidden, file, StandardCopyOption.ATOMIC_MOVE);
        published = FileVersion.of(file);
        Files.delete(folder);
    }

    /** Removes the file, unless another agent has taken its place. */
    void remove() {
        if (published == null || !Objects.equals(FileVersion.of(file), published)) {
            return;
        }
        try {
            Files.delete(file);
        } catch (IOException e) {
            LOG.log(Logger.Level.DEBUG, "{0} stays, and the next agent replaces it", file);
        }
    }
}
