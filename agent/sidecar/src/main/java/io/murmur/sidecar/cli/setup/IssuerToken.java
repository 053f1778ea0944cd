package io.murmur.sidecar.cli.setup;

import io.murmur.config.HostPort;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.enrol.Grant;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.enrol.JoinTokens;
import io.murmur.sidecar.feature.enrol.TokenAddresses;
import io.murmur.sidecar.feature.enrol.TokenTerms;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.InitialCapacity;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one of a swarm's first issuers starts with.
 *
 * @param key the swarm's key in Base64
 * @param token the swarm's first join token
 * @param uses how many agents that may enrol
 * @param capacity null in a token of release 0.7 or earlier, whose swarm keeps its limits
 * @param ephemeralKey the public key of an ephemeral token without limit or end; null for none
 */
record IssuerToken(
        String swarmId,
        String key,
        Bytes authority,
        Duration returnWithin,
        OwnerKey identity,
        DelegationFile delegation,
        JoinToken token,
        int uses,
        @Nullable InitialCapacity capacity,
        @Nullable Bytes ephemeralKey) {
    private static final int FORMAT = 1;
    private static final int FIELD_BYTES_MAX = 2_048;

    /** Returns whether a text is meant as an issuer's token, or another armoured file, rather than a join token. */
    static boolean isArmoured(String text) {
        return text.contains("-----BEGIN ");
    }

    static IssuerToken parse(String text) throws IOException {
        RecordReader from;
        InitialCapacity capacity;
        Bytes ephemeralKey;
        try {
            from = new RecordReader(SwarmFile.ISSUER_TOKEN.parse(text));
            capacity = text.contains("MURMUR CAPACITY") ? SwarmFile.CAPACITY.parse(text) : null;
            ephemeralKey = text.contains("MURMUR EPHEMERAL KEY") ? SwarmFile.EPHEMERAL_KEY.parse(text) : null;
        } catch (SwarmFileException e) {
            throw new IOException("the token " + e.getMessage(), e);
        }
        from.check(from.u8() == FORMAT);
        String swarmId = from.text(FIELD_BYTES_MAX);
        String key = from.text(FIELD_BYTES_MAX);
        Bytes authority = from.bytes(OwnerKey.PUBLIC_BYTES);
        Duration returnWithin = Duration.ofMillis(from.u64());
        Bytes secret = from.bytes(OwnerKey.SECRET_BYTES);
        DelegationFile delegation = DelegationFile.decode(from.sized(FIELD_BYTES_MAX));
        String token = from.text(FIELD_BYTES_MAX);
        int uses = from.u32();
        if (delegation == null || !from.isComplete()) {
            throw new IOException("the issuer's token has an unsupported format version");
        }
        OwnerKey identity = OwnerKey.of(secret.toArray(), new Hasher());
        return new IssuerToken(
                swarmId,
                key,
                authority,
                returnWithin,
                identity,
                delegation,
                JoinToken.parse(token),
                uses,
                capacity,
                ephemeralKey);
    }

    String text() {
        return SwarmFile.ISSUER_TOKEN.text(new RecordWriter()
                        .u8(FORMAT)
                        .text(swarmId)
                        .text(key)
                        .bytes(authority)
                        .u64(returnWithin.toMillis())
                        .bytes(Bytes.of(identity.secret()))
                        .sized(delegation.encode())
                        .text(token.text())
                        .u32(uses)
                        .toBytes())
                + (capacity == null ? "" : SwarmFile.CAPACITY.text(capacity))
                + (ephemeralKey == null ? "" : SwarmFile.EPHEMERAL_KEY.text(ephemeralKey));
    }

    boolean hasEnded() {
        return delegation.delegation().untilMillis() <= System.currentTimeMillis();
    }

    /** Returns the issuer's membership, with a passport that it issues to itself. The delegation must not have ended. */
    Membership membership(String name, List<HostPort> seeds) {
        Credential passport = Credential.issue(
                identity, delegation.delegation(), identity.publicKey(), name, List.of(), System.currentTimeMillis());
        return new Membership(
                identity, new Grant(swarmId, true, List.of(key), authority, passport, returnWithin, seeds), this);
    }

    /** Writes the delegation, the capacity and the join token's terms and names into a data directory. */
    void write(Path directory) throws IOException {
        delegation.write(directory.resolve(DelegationFile.NAME));
        if (capacity != null) {
            SwarmFile.CAPACITY.create(directory.resolve(InitialCapacity.NAME), capacity);
        }
        TokenAddresses.saveNames(directory, token);
        JoinTokens.install(directory, token.terms(authority, uses));
        if (ephemeralKey != null) {
            JoinTokens.install(
                    directory,
                    new TokenTerms(
                            ephemeralKey,
                            OwnerKey.idOf(authority),
                            TokenTerms.NEVER,
                            TokenTerms.UNLIMITED,
                            true,
                            true,
                            null));
        }
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "the token of issuer " + Encodings.hex(identity.id());
    }
}
