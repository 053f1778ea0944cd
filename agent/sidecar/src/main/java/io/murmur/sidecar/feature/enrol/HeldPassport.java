package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.sidecar.trust.authority.PassportFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This agent's delegated passport on disk: which one to renew, when, and whether a new one is better. A passport that
 * the authority signed is never replaced, because it may carry a vote; the delegated one then has a file beside it.
 */
final class HeldPassport {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.Applicant");
    private static final String WRONG_CLOCK =
            "the issuer's passport is not valid now: its clock or this machine's is wrong";

    private final Bytes self;
    private final Trust trust;
    private final PassportFile configured;
    private final PassportFile enrolled;
    private final PassportFile previous;

    /** Between 33 % and 45 % of the lifetime, so that agents that enrolled together do not renew together. */
    private final double renewalShare;

    /** Where the next passport goes. */
    private PassportFile target;

    /** The file with the best passport to renew. */
    private @Nullable PassportFile best;

    private boolean due;

    HeldPassport(Bytes self, PassportFile file, Trust trust) {
        this.self = self;
        this.trust = trust;
        configured = file.reopen();
        enrolled = configured.enrolled();
        previous = configured.previous();
        target = configured;
        renewalShare = 0.33 + Math.floorMod(OwnerKey.idOf(self), 1_200) / 10_000.0;
    }

    /**
     * Looks at the files again.
     *
     * @param enrols whether the agent can obtain a first passport
     */
    void poll(boolean enrols) throws IOException {
        var _ = configured.poll();
        var _ = previous.poll();
        Credential saved = configured.credential();
        target = configured;
        best = null;
        due = enrols;
        if (saved == null) {
            if (enrols && Files.exists(configured.path()) && Files.size(configured.path()) > 0) {
                // the setting may name the wrong file, which must not be overwritten
                throw new IOException(configured.error() + "; if it is a damaged passport, delete it");
            }
            return;
        }
        if (saved.delegation() == null) {
            target = enrolled;
            var _ = enrolled.poll();
        }
        // A revocation of the last issuer ends the predecessor too.
        if (target.credentialOf(self) == null || isRenewable(target)) {
            // Corrected clocks may invalidate the newest passport, and leave the previous one valid.
            best = Stream.of(target, previous)
                    .filter(this::isRenewable)
                    .min(Comparator.comparingInt(this::rank))
                    .orElse(null);
        }
        Credential held = get();
        if (held == null) {
            due = saved.delegation() != null || (enrols && endsSoon(configured));
            return;
        }
        due = !target.equals(best) || !isValid() || isWorn(held);
        if (!isRenewable(previous)) {
            keep(held); // an operator may overwrite the only copy with a voter's passport at any time
        }
    }

    private boolean isRenewable(PassportFile file) {
        Credential credential = file.credentialOf(self);
        return credential != null && credential.delegation() != null && !trust.isRevoked(credential);
    }

    /** Orders passports by how readily an issuer renews them, best first. */
    private int rank(PassportFile file) {
        Credential credential = file.credential();
        return switch (file.validate(trust.clock().millis())) {
            case null -> 0;
            case EXPIRED -> credential == null || trust.hasLapsed(credential) ? 3 : 1;
            case EARLY, FOREIGN -> 2;
        };
    }

    private boolean endsSoon(PassportFile file) {
        return file.credentialOf(self) == null
                || file.validate(trust.clock().millis() + OwnPassport.RENEWAL_WINDOW.toMillis()) != null;
    }

    private boolean isWorn(Credential credential) {
        return hasUsed(credential, renewalShare) || !trust.isCurrent(credential);
    }

    boolean hasUsed(Credential credential, double share) {
        long lifetimeMillis = credential.passport().untilMillis() - credential.issuedMillis();
        return trust.clock().millis() - credential.issuedMillis() >= share * lifetimeMillis;
    }

    /** Returns the passport to renew, which may not be valid now, or null. */
    @Nullable
    Credential get() {
        return best == null ? null : best.credential();
    }

    /** Returns whether {@link #get} is valid now. */
    boolean isValid() {
        return best != null && best.validate(trust.clock().millis()) == null;
    }

    /** Returns whether the agent should request a passport. */
    boolean isDue() {
        return due;
    }

    /** Throws unless a passport is for this agent, valid now, and not revoked. */
    void verify(Credential credential) throws IOException {
        Passport.ValidationError error = trust.validate(credential);
        if (error == Passport.ValidationError.FOREIGN
                || credential.delegation() == null
                || !credential.passport().key().equals(self)) {
            throw new IOException("the issuer's passport is not for this agent and the key in security.authority");
        }
        if (error != null) {
            throw new IOException(WRONG_CLOCK);
        }
        if (trust.isRevoked(credential)) {
            throw new IOException(Denial.REVOKED.explanation);
        }
    }

    /** Saves a passport, or throws if it is no improvement. One that is due at once would be renewed in a loop. */
    void save(Credential credential) throws IOException {
        verify(credential);
        Credential held = target.equals(best) ? get() : null;
        if (held != null && isValid()) {
            if (isWorn(credential)) {
                throw new IOException(
                        trust.isCurrent(credential)
                                ? WRONG_CLOCK
                                : "the issuer has no delegation from the current authority");
            }
            if (credential.passport().untilMillis() <= held.passport().untilMillis() && trust.isCurrent(held)) {
                throw new IOException(Denial.DELEGATION_ENDS.explanation);
            }
        }
        // While the clock is behind, the passport that is not valid yet is the one that will count.
        if (held != null && previous.validate(trust.clock().millis()) != Passport.ValidationError.EARLY) {
            keep(held);
        }
        target.write(credential);
        LOG.log(
                Logger.Level.INFO,
                "saved a passport from issuer "
                        + Encodings.hex(OwnerKey.idOf(credential.issuers().getFirst())) + " in " + target.place());
    }

    /** The copy is a precaution. A directory that cannot be written is reported at the next renewal. */
    private void keep(Credential credential) {
        try {
            previous.write(credential);
        } catch (SwarmFileException e) {
            LOG.log(Logger.Level.DEBUG, "kept no copy of the passport: " + e.getMessage());
        }
    }
}
