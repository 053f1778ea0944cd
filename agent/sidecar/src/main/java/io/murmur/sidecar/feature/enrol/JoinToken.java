package io.murmur.sidecar.feature.enrol;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.TextFile;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A secret that an agent exchanges for a passport. The secret is an Ed25519 key: the agent signs its request with it,
 * and the issuer stores only the public key. Neither the network nor the issuer's disk reveals a token.
 *
 * @param issuer the gossip address of the issuer that created the token
 */
record JoinToken(OwnerKey key, HostPort issuer) {
    private static final String PREFIX = "murmur-join-";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "([A-Za-z0-9_-]{43})@(\\S+)");

    /** Parses a token, ignoring a byte order mark and white space around it. Returns null if it is malformed. */
    static @Nullable JoinToken parse(String text) {
        Matcher parts = TEXT.matcher(TextFile.withoutMark(text).strip());
        try {
            return parts.matches()
                    ? new JoinToken(
                            OwnerKey.of(Base64.getUrlDecoder().decode(parts.group(1)), new Hasher()),
                            HostPort.parse(parts.group(2)))
                    : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * Reads the token that the settings specify.
     *
     * @throws IOException with a message for operators, which never contains the secret
     */
    static JoinToken configured(Config.Security security) throws IOException {
        String file = security.joinTokenFile();
        if (file.isEmpty() && security.joinToken().isEmpty()) {
            throw new IOException("the agent has neither a join token nor a valid delegation");
        }
        JoinToken token = parse(file.isEmpty() ? security.joinToken() : read(Path.of(file)));
        if (token == null) {
            throw new IOException((file.isEmpty() ? "security.joinToken" : file)
                    + " does not contain a whole join token, as `murmur invite` prints it");
        }
        return token;
    }

    private static String read(Path file) throws IOException {
        try {
            String text = TextFile.read(file);
            String error = SecretFile.permissionError(file);
            if (!error.isEmpty()) {
                throw new IOException(error);
            }
            return text;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the number under which the issuer lists the token. It is not secret. */
    long id() {
        return key.id();
    }

    /** Returns the token with its secret. */
    String text() {
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(key.secret()) + "@" + issuer;
    }

    /** Omits the secret, which must not appear in a log. */
    @Override
    public String toString() {
        return "join token " + Encodings.hex(id());
    }
}
