package io.murmur.sidecar.trust.authority;

import io.murmur.config.text.FileVersion;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.epoch.Passport;
import io.murmur.voting.epoch.SignatureCheck;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this agent's passport file, which operators replace while the agent runs. The agent also works without a
 * passport. An invalid file does not invalidate the passport that was loaded earlier.
 */
public final class OwnPassport {
    /** How long an expired passport is still admitted. Without it, a forgotten renewal would end the whole swarm. */
    public static final Duration GRACE = Duration.ofDays(7);

    /** How long before expiry the warnings start. The alert {@code MurmurPassportEnds} uses the same threshold. */
    private static final Duration RENEWAL_WINDOW = Duration.ofDays(7);

    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.authority.OwnPassport");

    private final Path file;
    private final Authorities authorities;
    private final Bytes self;
    private final boolean enrols;
    private final Troubles troubles;
    private final InstantSource clock;
    private final SignatureCheck signatures = new VoteSignatures();

    private @Nullable Reading last;
    private long nextWarningMillis;
    private volatile @Nullable Credential loaded;

    /**
     * Creates a tracker that has not read the file yet.
     *
     * @param authorities one of them must have signed the passport
     * @param self the agent's public key
     * @param enrols whether the agent requests its first passport by itself
     */
    public OwnPassport(
            Path file, Authorities authorities, Bytes self, boolean enrols, Troubles troubles, InstantSource clock) {
        this.file = file;
        this.authorities = authorities;
        this.self = self;
        this.enrols = enrols;
        this.troubles = troubles;
        this.clock = clock;
    }

    /**
     * The result of reading the file.
     *
     * @param version null if the file is missing
     * @param credential null if the file is unreadable
     * @param error why it is unreadable; null otherwise
     */
    private record Reading(
            @Nullable FileVersion version,
            @Nullable Credential credential,
            @Nullable String error) {}

    /** Reloads the file if it has changed, and checks expiry. Returns the valid passport, or null if there is none. */
    public @Nullable Passport poll() {
        long nowMillis = clock.millis();
        Reading before = last;
        FileVersion version = FileVersion.of(file);
        boolean unchanged = before != null && Objects.equals(before.version, version);
        // An unreadable file is always retried, because a change of permissions does not change its version.
        Reading reading = before != null && unchanged && before.credential != null ? before : read(version);
        last = reading;
        if (reading.credential != null) {
            validate(reading.credential, nowMillis);
        } else if (unchanged && reading.error != null) {
            // A file that has just changed may be half written, so an error is reported only on the second poll.
            reject(reading.error, nowMillis);
        }
        return current(nowMillis);
    }

    private Reading read(@Nullable FileVersion version) {
        try {
            return new Reading(version, SwarmFile.CREDENTIAL.read(file), null);
        } catch (SwarmFileException e) {
            return new Reading(version, null, e.getMessage());
        }
    }

    private void validate(Credential credential, long nowMillis) {
        Passport passport = credential.passport();
        Passport.ValidationError error = authorities.validate(credential, nowMillis, signatures);
        if (error == null && passport.key().equals(self)) {
            accept(credential);
            return;
        }
        Passport previous = passport();
        if (error == Passport.ValidationError.EXPIRED
                && passport.key().equals(self)
                && (previous == null || previous.untilMillis() < passport.untilMillis())) {
            loaded = credential; // for its grace period
        }
        reject(
                switch (error) {
                    case FOREIGN -> file + " is not signed by the key in security.authority";
                    case EARLY ->
                        file + " is not valid before " + time(passport.fromMillis())
                                + ", according to this machine's clock, which may be wrong";
                    case EXPIRED ->
                        file + " expired at " + time(passport.untilMillis())
                                + "; the end of its grace period for admission is "
                                + time(passport.untilMillis() + GRACE.toMillis());
                    case null -> file + " is for agent " + id(passport.key()) + ", and this one is " + id(self);
                },
                nowMillis);
    }

    private void accept(Credential credential) {
        if (!credential.equals(loaded)) {
            loaded = credential;
            nextWarningMillis = 0;
            LOG.log(
                    Logger.Level.INFO,
                    "the agent has a passport until "
                            + time(credential.passport().untilMillis()));
        }
        troubles.clear(Trouble.PASSPORT, file + " is valid now");
    }

    private void reject(String error, long nowMillis) {
        Passport previous = current(nowMillis);
        String reason = error + "; " + remedy("there")
                + (previous == null ? "" : ". The previous passport is valid until " + time(previous.untilMillis()));
        String known = troubles.reason(Trouble.PASSPORT);
        troubles.raise(Trouble.PASSPORT, reason);
        if (!known.isEmpty() && !known.equals(reason)) {
            // Only the start of a trouble is logged automatically, and this is a new reason.
            LOG.log(Logger.Level.WARNING, reason);
        }
    }

    private String remedy(String where) {
        Credential credential = loaded;
        return (credential == null ? enrols : credential.delegation() != null)
                ? "the agent is requesting a passport, and reports the trouble `enrolment` if that fails"
                : "run `murmur ca issue` on this agent's request, and install the passport " + where;
    }

    private @Nullable Passport current(long nowMillis) {
        Passport passport = passport();
        if (passport == null || nowMillis >= passport.untilMillis()) {
            return null;
        }
        if (passport.untilMillis() - nowMillis <= RENEWAL_WINDOW.toMillis() && nowMillis >= nextWarningMillis) {
            nextWarningMillis = nowMillis + WARNING_INTERVAL.toMillis();
            LOG.log(
                    Logger.Level.WARNING,
                    "the agent's passport expires at " + time(passport.untilMillis()) + ": " + remedy("in " + file));
        }
        return passport;
    }

    /** Returns the passport to present to other agents, which may have expired; null if there is none. Thread-safe. */
    public @Nullable Credential loaded() {
        return loaded;
    }

    private @Nullable Passport passport() {
        Credential credential = loaded;
        return credential == null ? null : credential.passport();
    }

    /** Returns the seconds until the passport expires, or 0 if there is none. Thread-safe. */
    public long secondsLeft() {
        Passport passport = passport();
        return passport == null ? 0 : Math.max(0, (passport.untilMillis() - clock.millis()) / 1_000);
    }

    private static String id(Bytes key) {
        return HexFormat.of().toHexDigits(OwnerKey.idOf(key));
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
