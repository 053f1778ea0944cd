package io.murmur.sidecar.host.store;

import io.murmur.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a second agent in this JVM from opening the files of a data directory. A file lock belongs to the process, and
 * closing any descriptor of the file releases it, so even a refused attempt would let other processes in.
 */
final class DirectoryClaim {
    private static final Map<Path, DirectoryClaim> HELD = new ConcurrentHashMap<>();

    private final Path path;

    private DirectoryClaim(Path path) {
        this.path = path;
    }

    /** Claims a directory, which is created if necessary. */
    static DirectoryClaim of(Path directory) throws StoreException {
        try {
            DirectoryClaim claim =
                    new DirectoryClaim(DurableFiles.createDirectories(directory).toRealPath());
            if (HELD.putIfAbsent(claim.path, claim) != null) {
                throw StoreException.inUse(directory, null);
            }
            return claim;
        } catch (IOException e) {
            throw StoreException.inaccessible(directory, "cannot be used: " + StoreException.describe(e), e);
        }
    }

    void release() {
        HELD.remove(path, this);
    }
}
