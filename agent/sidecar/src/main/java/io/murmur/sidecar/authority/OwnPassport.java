package io.murmur.sidecar.authority;

import io.murmur.config.text.FileVersion;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.security.VoteSignatures;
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
 * An agent's own passport, from a file that people replace while the agent runs. The agent works without one, too. A file with a
 * fault does not end the passport that the agent had before.
 */
public final class OwnPassport {
    /** A passport that ends so soon is to be renewed. The alert {@code MurmurPassportEnds} knows the same time. */
    private static final Duration SOON = Duration.ofDays(7);

    private static final Duration REMINDER = Duration.ofDays(1);
    private static final Logger LOG = System.getLogger(OwnPassport.class.getName());

    private final Path file;
    private final Bytes authority;
    private final Bytes self;
    private final Troubles troubles;
    private final InstantSource clock;
    private final SignatureCheck signatures = new VoteSignatures();
    private final Hasher hasher = new Hasher();

    private @Nullable Look last;
    private long remindMillis;
    private volatile @Nullable Passport held;

    /**
     * The passport of an agent that has not looked for one.
     *
     * @param authority the public key that has to sign it
     * @param self the agent's public key
     */
    public OwnPassport(Path file, Bytes authority, Bytes self, Troubles troubles, InstantSource clock) {
        this.file = file;
        this.authority = authority;
        this.self = self;
        this.troubles = troubles;
        this.clock = clock;
    }

    /**
     * What was in the file.
     *
     * @param version changes with the file; null if there is none
     * @param passport null if it could not be read
     * @param fault why not; null if it could
     */
    private record Look(
            @Nullable FileVersion version,
            @Nullable Passport passport,
            @Nullable String fault) {}

    /** Looks whether the file or the time has changed anything. Returns the passport that holds now; null if there is none. */
    public @Nullable Passport look() {
        long nowMillis = clock.millis();
        Look before = last;
        FileVersion version = FileVersion.of(file);
        boolean isSame = before != null && Objects.equals(before.version, version);
        // a file with a fault is read again, because a right to read it does not show in its version
        Look now = before != null && isSame && before.passport != null ? before : read(version);
        last = now;
        if (now.passport != null) {
            judge(now.passport, nowMillis);
        } else if (isSame && now.fault != null) {
            // a file that changes may be half written, so a fault counts at the second look
            refuse(now.fault, nowMillis);
        }
        return current(nowMillis);
    }

    private Look read(@Nullable FileVersion version) {
        try {
            return new Look(version, SwarmFile.PASSPORT.read(file), null);
        } catch (SwarmFileException e) {
            return new Look(version, null, e.getMessage());
        }
    }

    private void judge(Passport found, long nowMillis) {
        Passport.Flaw flaw = found.flaw(authority, nowMillis, signatures, hasher);
        if (flaw == null && found.key().equals(self)) {
            accept(found);
            return;
        }
        refuse(
                switch (flaw) {
                    case FOREIGN -> file + " is not signed by the key in security.authority";
                    case EARLY ->
                        file + " holds from " + time(found.fromMillis())
                                + " on only, by the clock of this machine, which may be wrong";
                    case EXPIRED -> file + " ended at " + time(found.untilMillis());
                    case null -> file + " is for agent " + id(found.key()) + ", and this one is " + id(self);
                },
                nowMillis);
    }

    private void accept(Passport found) {
        if (!found.equals(held)) {
            held = found;
            remindMillis = 0;
            LOG.log(Logger.Level.INFO, "the agent has a passport until " + time(found.untilMillis()));
        }
        troubles.end(Trouble.PASSPORT, file + " is in order again");
    }

    private void refuse(String fault, long nowMillis) {
        Passport other = current(nowMillis);
        String reason = fault + "; put there what `murmur ca issue` makes of this agent's request"
                + (other == null ? "" : ". Its passport from before holds until " + time(other.untilMillis()));
        String known = troubles.reason(Trouble.PASSPORT);
        troubles.begin(Trouble.PASSPORT, reason);
        if (!known.isEmpty() && !known.equals(reason)) {
            // the log tells only the beginning of a trouble, and this is another file or another fault
            LOG.log(Logger.Level.WARNING, reason);
        }
    }

    private @Nullable Passport current(long nowMillis) {
        Passport now = held;
        if (now == null || nowMillis >= now.untilMillis()) {
            return null;
        }
        if (now.untilMillis() - nowMillis <= SOON.toMillis() && nowMillis >= remindMillis) {
            remindMillis = nowMillis + REMINDER.toMillis();
            LOG.log(
                    Logger.Level.WARNING,
                    "the agent's passport ends at " + time(now.untilMillis())
                            + ": have the authority make a new one with `murmur ca issue`, and put it in the place of "
                            + file);
        }
        return now;
    }

    /** Returns how long the agent still has a passport; 0 if it has none. For any thread. */
    public long secondsLeft() {
        Passport now = held;
        return now == null ? 0 : Math.max(0, (now.untilMillis() - clock.millis()) / 1_000);
    }

    private static String id(Bytes key) {
        return HexFormat.of().toHexDigits(OwnerKey.idOf(key));
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
