package io.murmur.sidecar.api.http;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.TemporaryDirectory;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An address for a Unix socket at a path of any length. A long one goes through a symbolic link, until it is closed. */
public final class SocketPath implements AutoCloseable {
    /** The size of {@code sun_path} is 104 on macOS, and 108 on Linux. */
    private static final int BYTES_MAX = 102;

    /** The length of {@code /murmurNUMBER/d/}, with a number of 20 digits. */
    private static final int LINK_BYTES_MAX = 30;

    private final Path file;
    private final @Nullable Path link;

    public SocketPath(Path file) throws IOException {
        this.file = file;
        this.link = bytes(file) <= BYTES_MAX
                ? null
                : Files.createSymbolicLink(
                        TemporaryDirectory.create("murmur", BYTES_MAX - LINK_BYTES_MAX - bytes(file.getFileName()))
                                .resolve("d"),
                        DurableFiles.parent(file.toAbsolutePath()));
    }

    private static int bytes(Path path) {
        return path.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    public UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(link == null ? file : link.resolve(file.getFileName()));
    }

    @Override
    public void close() throws IOException {
        if (link != null) {
            Files.delete(link);
            Files.delete(DurableFiles.parent(link));
        }
    }
}
