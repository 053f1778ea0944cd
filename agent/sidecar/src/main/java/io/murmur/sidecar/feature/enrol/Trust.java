package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.admission.Revocations;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What an agent judges delegations and delegated passports by. Thread-safe.
 *
 * @param authorities the keys of the swarm's authority, which may change
 * @param revoked whether the authority has revoked a public key
 */
record Trust(Authorities authorities, Predicate<Bytes> revoked, SignatureCheck signatures, InstantSource clock) {
    static Trust of(Authorities authorities, Revocations revocations) {
        return new Trust(
                authorities,
                agent -> revocations.get(OwnerKey.idOf(agent)) != null,
                new VoteSignatures(),
                InstantSource.system());
    }

    /** Returns the key of the current authority. */
    Bytes authority() {
        return authorities.current();
    }

    /** Returns why a passport is invalid now, or null. Ignores revocations. */
    Passport.@Nullable ValidationError validate(Credential credential) {
        return authorities.validate(credential, clock.millis(), signatures);
    }

    boolean isSigned(Delegation delegation) {
        return authorities.anySigned(key -> delegation.isSignedBy(key, signatures, new Hasher()));
    }

    /** Returns whether a delegation has neither ended nor been revoked. */
    boolean isInForce(Delegation delegation) {
        return clock.millis() < delegation.untilMillis() && !revoked.test(delegation.issuer());
    }

    /** Returns the trusted key that has signed a delegation, or null. */
    @Nullable
    Bytes signerOf(Delegation delegation) {
        return authorities.all().stream()
                .filter(key -> delegation.isSignedBy(key, signatures, new Hasher()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether an issuer of this swarm has signed a passport, whatever its period. */
    boolean isAuthentic(Credential credential) {
        return credential.delegation() != null && validate(credential) != Passport.ValidationError.FOREIGN;
    }

    /** Returns whether a delegated passport will outlast the replacement of the authority, if one is under way. */
    boolean isCurrent(Credential authentic) {
        Delegation delegation = authentic.delegation();
        return authorities.all().size() == 1
                || (delegation != null && Objects.equals(authority(), signerOf(delegation)));
    }

    boolean isSignedByAgent(Application request) {
        return signatures.verify(request.key(), request.subject(), request.signature());
    }

    boolean isRevoked(Credential credential) {
        return revoked.test(credential.passport().key())
                || credential.issuers().stream().anyMatch(revoked);
    }

    /** Returns whether a passport and its grace period have ended. */
    boolean hasLapsed(Credential credential) {
        return credential.hasLapsed(clock.millis());
    }

    /**
     * Returns why no issuer renews a passport, or null if one of its principal does. One that is not valid yet is
     * renewed, because a clock that was ahead leaves such passports behind. An ephemeral one takes its token instead.
     */
    @Nullable
    Denial checkRenewal(Credential credential, Duration returnWithin) {
        if (credential.isEphemeral() || !isAuthentic(credential)) {
            return Denial.INVALID_PASSPORT;
        }
        if (isRevoked(credential)) {
            return Denial.REVOKED;
        }
        return hasLapsed(credential) && clock.millis() - credential.issuedMillis() >= returnWithin.toMillis()
                ? Denial.EXPIRED_PASSPORT
                : null;
    }
}
