package io.murmur.sidecar.cli.setup;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.feature.enrol.JoinException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * The identity of an agent that is enrolling. An issuer counts a token's use even if its response is lost, so the
 * identity is saved before the first request, and the next {@code join} asks with the same one.
 */
final class PendingIdentity {
    private final Path file;
    private final OwnerKey key;

    /** What this run has created, innermost first. */
    private final List<Path> created = new ArrayList<>();

    PendingIdentity(Home home) throws IOException {
        file = home.data().resolveSibling("joining.key");
        for (Path path = file; Files.notExists(path, LinkOption.NOFOLLOW_LINKS); path = DurableFiles.parent(path)) {
            created.add(path);
        }
        if (!created.isEmpty()) {
            DurableFiles.createDirectories(DurableFiles.parent(file));
            DurableFiles.create(
                    file, OwnerKey.generate(new SecureRandom(), new Hasher()).secret(), Readers.OWNER);
        }
        // Root reads this in a directory of the service's user.
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            byte[] secret = in.readNBytes(OwnerKey.SECRET_BYTES + 1);
            if (secret.length != OwnerKey.SECRET_BYTES) {
                throw new IOException(file + " is damaged: delete it");
            }
            key = OwnerKey.of(secret, new Hasher());
        }
    }

    OwnerKey key() {
        return key;
    }

    /** Keeps the identity only if an issuer may have counted it, in this run or an earlier one. */
    void failed(JoinException.Reason reason) throws IOException {
        switch (reason) {
            case NO_RESPONSE, UNAVAILABLE, CLOCK -> {}
            case REVOKED -> delete();
            case MALFORMED, EXPIRED, SPENT, DELETED, OTHER_SWARM -> {
                for (Path path : created) {
                    var _ = path.toFile().delete(); // a directory stays if another agent uses it by now
                }
            }
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
