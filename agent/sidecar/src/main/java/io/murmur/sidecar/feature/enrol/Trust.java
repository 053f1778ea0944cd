package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.voting.epoch.Passport;
import io.murmur.voting.epoch.SignatureCheck;
import java.time.InstantSource;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What an agent judges delegations and delegated passports by. Thread-safe.
 *
 * @param authorities the keys of the swarm's authority, which may change
 * @param revoked whether the authority has revoked a public key
 */
record Trust(Authorities authorities, Predicate<Bytes> revoked, SignatureCheck signatures, InstantSource clock) {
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

    /** Returns why no issuer renews a passport, or null if one of its principal does. */
    @Nullable
    Denial checkRenewal(Credential credential) {
        Passport passport = credential.passport();
        Passport.ValidationError error = validate(credential);
        if (credential.delegation() == null || (error != null && error != Passport.ValidationError.EXPIRED)) {
            return Denial.INVALID_PASSPORT;
        }
        if (revoked.test(passport.key()) || credential.issuers().stream().anyMatch(revoked)) {
            return Denial.REVOKED;
        }
        return clock.millis() - passport.untilMillis() >= OwnPassport.GRACE.toMillis() ? Denial.EXPIRED_PASSPORT : null;
    }
}
