package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.wire.Bytes;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Reads the authority's public key from the setting {@code security.authority}. */
public final class AuthorityKey {
    private AuthorityKey() {}

    /**
     * Returns the key.
     *
     * @param setting the path of the key file, or the file's text
     * @throws IllegalArgumentException if the key is missing or malformed
     */
    public static Bytes read(String setting) {
        try {
            return setting.contains("-----BEGIN ")
                    ? SwarmFile.AUTHORITY.parse(setting)
                    : SwarmFile.AUTHORITY.read(Path.of(setting));
        } catch (SwarmFileException | InvalidPathException e) {
            throw new IllegalArgumentException("security.authority: " + e.getMessage(), e);
        }
    }
}
