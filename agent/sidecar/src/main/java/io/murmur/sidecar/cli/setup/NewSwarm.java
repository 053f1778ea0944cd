package io.murmur.sidecar.cli.setup;

import io.murmur.config.HostPort;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.InitialCapacity;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The secrets of a swarm that is being created. */
final class NewSwarm {
    /** Stands for the id of a swarm that the operator has not named. */
    static final String UNNAMED = "(unnamed)";

    private static final String PRINCIPAL = "fleet";
    private static final Duration PASSPORT_LIFETIME = Duration.ofDays(30);

    private final SecureRandom random = new SecureRandom();
    private final OwnerKey authorityKey = generate();
    private final String key = Keyring.generate(random);
    private final String id;
    private final JoinToken token;
    private final Duration returnWithin;

    /** @param ttl how long the join token is valid; null for no end */
    NewSwarm(String id, List<HostPort> seeds, Duration returnWithin, @Nullable Duration ttl) {
        long untilMillis = ttl == null ? JoinToken.NO_END : System.currentTimeMillis() + ttl.toMillis();
        this.id =
                id.equals(UNNAMED) ? "swarm-" + Encodings.hex(authorityKey.id()).substring(0, 8) : id;
        this.token = JoinToken.of(generate(), authorityKey.publicKey(), untilMillis, seeds);
        this.returnWithin = returnWithin;
    }

    private OwnerKey generate() {
        return OwnerKey.generate(random, new Hasher());
    }

    String id() {
        return id;
    }

    OwnerKey authorityKey() {
        return authorityKey;
    }

    JoinToken token() {
        return token;
    }

    JoinToken newEphemeralToken() {
        return JoinToken.of(generate(), authorityKey.publicKey(), JoinToken.NO_END, token.seeds())
                .asEphemeral();
    }

    /** Creates another issuer, at which the join token has this many uses. */
    IssuerToken issuer(int uses, InitialCapacity capacity, @Nullable JoinToken ephemeral) {
        OwnerKey identity = generate();
        DelegationFile delegation = DelegationFile.sign(
                new Authority(authorityKey, InstantSource.system(), random),
                identity.publicKey(),
                PRINCIPAL,
                Duration.ofDays(Delegation.DAYS_MAX),
                PASSPORT_LIFETIME,
                /* changesKeys= */ true);
        return new IssuerToken(
                id(),
                key,
                authorityKey.publicKey(),
                returnWithin,
                identity,
                delegation,
                token,
                uses,
                capacity,
                ephemeral == null ? null : ephemeral.key().publicKey());
    }
}
