package io.murmur.sidecar.trust.authority;

import io.murmur.config.text.Formats;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PassportAdvice;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.lang.System.Logger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this agent's passport file, which operators replace while the agent runs. The agent also works without a
 * passport. An invalid file does not invalidate the passport that was loaded earlier. While the file's passport is not
 * valid, a delegated one from a file beside it stands in.
 */
public final class OwnPassport {
    /** How long an expired passport is still admitted. Without it, a forgotten renewal would end the whole swarm. */
    public static final Duration GRACE = Duration.ofDays(7);

    /** How long before expiry the warnings start. The alert {@code MurmurPassportEnds} uses the same threshold. */
    public static final Duration RENEWAL_WINDOW = Duration.ofDays(7);

    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.authority.OwnPassport");

    private final PassportFile file;
    private final List<PassportFile> spares;
    private final Authorities authorities;
    private final Bytes self;
    private final boolean enrols;
    private final Troubles troubles;
    private final InstantSource clock;

    private long nextWarningMillis;
    private volatile @Nullable Credential loaded;
    private volatile boolean requests;

    /** The end of the delegated passport that will succeed the authority's; 0 if there is none. */
    private volatile long successorMillis;

    /**
     * Creates a tracker that has not read the file yet.
     *
     * @param authorities one of them must have signed the passport
     * @param self the agent's public key
     * @param enrols whether the agent requests its first passport by itself
     */
    public OwnPassport(
            PassportFile file,
            Authorities authorities,
            Bytes self,
            boolean enrols,
            Troubles troubles,
            InstantSource clock) {
        this.file = file.reopen();
        this.spares = List.of(this.file.enrolled(), this.file.previous());
        this.requests = enrols;
        this.authorities = authorities;
        this.self = self;
        this.enrols = enrols;
        this.troubles = troubles;
        this.clock = clock;
    }

    /** Reloads the file if it has changed, and checks expiry. Returns the valid passport, or null if there is none. */
    public @Nullable Passport poll() {
        long nowMillis = clock.millis();
        boolean changed = file.poll();
        Credential credential = file.credential();
        if (credential != null) {
            validate(credential, nowMillis);
        } else if (!changed) {
            // A file that has just changed may be half written, so an error is reported only on the second poll.
            requests = enrols;
            reject(file.error(), nowMillis);
        }
        return current(nowMillis);
    }

    private void validate(Credential credential, long nowMillis) {
        Passport passport = credential.passport();
        Passport.ValidationError error = file.validate(nowMillis);
        boolean valid = error == null && passport.key().equals(self);
        boolean direct = credential.delegation() == null;
        List<Credential> others = valid && !direct ? List.of() : spares();
        Credential spare = others.stream()
                .filter(other -> covers(other.passport(), nowMillis))
                .findFirst()
                .orElse(null);
        requests = enrols || !others.isEmpty() || !direct;
        successorMillis = direct && spare != null ? spare.passport().untilMillis() : 0;
        if (valid) {
            accept(credential, file.path() + " is valid now");
        } else if (direct && spare != null && nowMillis >= passport.untilMillis()) {
            accept(spare, "a passport from an issuer has taken over");
        } else {
            Stream.concat(Stream.ofNullable(file.credentialOf(self)), others.stream())
                    .forEach(other -> standIn(other, nowMillis));
            reject(
                    credential.isEphemeral() && error == Passport.ValidationError.EXPIRED
                            ? "the ephemeral passport expired at " + Formats.time(passport.untilMillis())
                            : explain(error, passport),
                    nowMillis);
        }
    }

    private List<Credential> spares() {
        spares.forEach(PassportFile::poll);
        return spares.stream()
                .flatMap(spare -> Stream.ofNullable(spare.credentialOf(self)))
                .toList();
    }

    /** Loads a passport if it has begun, even for its grace period, unless the loaded one lasts as long. */
    private void standIn(Credential other, long nowMillis) {
        Credential present = loaded;
        if (nowMillis >= other.passport().fromMillis()
                && (present == null
                        || nowMillis < present.passport().fromMillis()
                        || present.passport().untilMillis() < other.passport().untilMillis()
                        || (!present.equals(other) && isForeign(present)))) {
            loaded = other;
        }
    }

    private boolean isForeign(Credential credential) {
        return authorities.validate(credential, 0, new VoteSignatures()) == Passport.ValidationError.FOREIGN;
    }

    private static boolean covers(Passport passport, long nowMillis) {
        return nowMillis >= passport.fromMillis() && nowMillis < passport.untilMillis();
    }

    private String explain(Passport.@Nullable ValidationError error, Passport passport) {
        return file.path()
                + switch (error) {
                    case FOREIGN -> " is not signed by the key in security.authority";
                    case EARLY ->
                        " is not valid before " + Formats.time(passport.fromMillis())
                                + ", according to this machine's clock, which may be wrong";
                    case EXPIRED ->
                        " expired at " + Formats.time(passport.untilMillis())
                                + "; the end of its grace period for admission is "
                                + Formats.time(passport.untilMillis() + GRACE.toMillis());
                    case null -> " is for agent " + id(passport.key()) + ", and this one is " + id(self);
                };
    }

    private void accept(Credential credential, String recovery) {
        if (!credential.equals(loaded)) {
            loaded = credential;
            nextWarningMillis = 0;
            LOG.log(
                    Logger.Level.INFO,
                    "the agent has a passport until "
                            + Formats.time(credential.passport().untilMillis()));
        }
        troubles.clear(Trouble.PASSPORT, recovery);
    }

    private void reject(String error, long nowMillis) {
        Passport previous = current(nowMillis);
        String reason = error + "; "
                + (successorMillis > 0
                        ? "install a valid passport there, or move "
                                + spares.getFirst().path() + " there"
                        : remedy())
                + (previous == null
                        ? ""
                        : ". The previous passport is valid until " + Formats.time(previous.untilMillis()));
        String known = troubles.reason(Trouble.PASSPORT);
        troubles.raise(Trouble.PASSPORT, reason);
        if (!known.isEmpty() && !known.equals(reason)) {
            // Only the start of a trouble is logged automatically, and this is a new reason.
            LOG.log(Logger.Level.WARNING, reason);
        }
    }

    private String remedy() {
        return requests
                ? "the agent is requesting a passport, and reports the trouble `enrolment` if that fails"
                : new PassportAdvice(file.path().toString()).replace();
    }

    private @Nullable Passport current(long nowMillis) {
        Credential credential = loaded;
        if (credential == null || !covers(credential.passport(), nowMillis)) {
            return null;
        }
        Passport passport = credential.passport();
        if (!credential.isEphemeral()
                && Math.max(passport.untilMillis(), successorMillis) - nowMillis <= RENEWAL_WINDOW.toMillis()
                && (nowMillis >= nextWarningMillis || nextWarningMillis - nowMillis > WARNING_INTERVAL.toMillis())) {
            nextWarningMillis = nowMillis + WARNING_INTERVAL.toMillis();
            LOG.log(
                    Logger.Level.WARNING,
                    "the agent's passport expires at " + Formats.time(passport.untilMillis()) + ": " + remedy());
        }
        return passport;
    }

    /** Returns whether the agent obtains its next passport by itself. Thread-safe. */
    public boolean requests() {
        return requests;
    }

    /** Returns the passport to present to other agents, which may have expired; null if there is none. Thread-safe. */
    public @Nullable Credential loaded() {
        return loaded;
    }

    private @Nullable Passport passport() {
        Credential credential = loaded;
        return credential == null ? null : credential.passport();
    }

    /** Returns the seconds until the agent has no valid passport left, or 0 if there is none. Thread-safe. */
    public long secondsLeft() {
        Passport passport = passport();
        return passport == null
                ? 0
                : Math.max(0, (Math.max(passport.untilMillis(), successorMillis) - clock.millis()) / 1_000);
    }

    private static String id(Bytes key) {
        return HexFormat.of().toHexDigits(OwnerKey.idOf(key));
    }
}
