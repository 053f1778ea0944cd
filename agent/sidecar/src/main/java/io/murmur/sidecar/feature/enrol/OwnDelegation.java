package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this agent's delegation file, which operators replace while the agent runs. An invalid file does not
 * invalidate the delegation that was loaded earlier. One thread polls, and any may read.
 */
final class OwnDelegation {
    /** A week before the alert about passports that end, which every enrolled agent would raise. */
    private static final Duration WARNING = Duration.ofDays(14);

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.OwnDelegation");

    private final Path file;
    private final Bytes self;
    private final Trust trust;
    private final Troubles troubles;
    private volatile @Nullable Delegation loaded;

    OwnDelegation(Path file, Bytes self, Trust trust, Troubles troubles) {
        this.file = file;
        this.self = self;
        this.trust = trust;
        this.troubles = troubles;
    }

    /** Returns the delegation that is in force, or null. */
    @Nullable
    Delegation current() {
        Delegation delegation = loaded;
        return delegation != null && trust.isInForce(delegation) ? delegation : null;
    }

    /** Reloads the file, and updates the trouble. */
    void poll() {
        if (trust.revoked().test(self)) {
            troubles.raise(Trouble.DELEGATION, "this issuer is revoked: delegate to an agent with a new identity");
            return;
        }
        String problem = load();
        if (problem.isEmpty()) {
            troubles.clear(Trouble.DELEGATION, file + " is valid again");
        } else {
            troubles.raise(
                    Trouble.DELEGATION,
                    problem + "; run `murmur ca delegate` on this agent's request, and install the delegation there");
        }
    }

    /** Returns what is wrong, or an empty string. */
    private String load() {
        Delegation delegation;
        try {
            delegation = SwarmFile.DELEGATION.read(file);
        } catch (SwarmFileException e) {
            return String.valueOf(e.getMessage());
        }
        if (!trust.isSigned(delegation)) {
            return file + " is not signed by the key in security.authority";
        }
        if (!delegation.issuer().equals(self)) {
            return file + " is for another agent, " + Encodings.hex(OwnerKey.idOf(delegation.issuer()));
        }
        Instant end = Instant.ofEpochMilli(delegation.untilMillis()).truncatedTo(ChronoUnit.SECONDS);
        if (!trust.isInForce(delegation)) {
            return file + " expired at " + end;
        }
        if (!delegation.equals(loaded)) {
            loaded = delegation;
            LOG.log(Logger.Level.INFO, "the agent may issue passports until " + end);
        }
        return trust.clock().instant().plus(WARNING).isAfter(end)
                ? file + " expires at " + end + ", and so do the passports that this agent issues"
                : "";
    }
}
