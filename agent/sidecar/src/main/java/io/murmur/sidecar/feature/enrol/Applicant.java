package io.murmur.sidecar.feature.enrol;

import io.murmur.config.HostPort;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.Passport;
import java.io.IOException;
import java.lang.System.Logger;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a delegated passport in this agent's passport file: exchanges the join token for the first, and renews it. A
 * passport that the authority signed is never replaced, because it may carry a vote. Blocks, and runs on one thread.
 */
final class Applicant {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.Applicant");
    private static final int POLL_TICKS = 2;
    private static final int URGENT_RETRY_TICKS_MAX = 15;
    private static final int RETRY_TICKS_MAX = 600;

    /** The number of requests without a response after which an agent without a passport reports it. */
    private static final int SILENT_ATTEMPTS = 2;

    /** The applicant's view of its agent and of the issuers. */
    interface Environment {
        /** Returns whether a join token or a delegation is configured. Without either, the agent only renews. */
        boolean enrols();

        /** Returns the configured join token, or throws an exception whose message explains why there is none. */
        JoinToken token() throws IOException;

        /** Returns a passport that this agent issues to itself; null unless it is an issuer. */
        @Nullable
        Credential issueOwn();

        /** Returns the issuers that can renew a passport, the preferred one first. */
        List<Address> issuersFor(Credential credential);

        void send(Address issuer, EnrolmentRequest request);
    }

    private final OwnerKey key;
    private final String name;
    private final Path file;
    private final Trust trust;
    private final Troubles troubles;
    private final Environment environment;
    private final RandomGenerator random;

    /** The renewable passport in the file, as of the last attempt. */
    private @Nullable Credential held;

    /** The issuer whose response is outstanding. */
    private @Nullable Address awaited;

    private volatile long nonce;
    private int attempts;
    private int waitTicks;

    Applicant(
            OwnerKey key,
            String name,
            Path file,
            Trust trust,
            Troubles troubles,
            Environment environment,
            RandomGenerator random) {
        this.key = key;
        this.name = name;
        this.file = file;
        this.trust = trust;
        this.troubles = troubles;
        this.environment = environment;
        this.random = random;
        this.nonce = random.nextLong();
    }

    /** Requests a passport if one is needed and the previous attempt has timed out. Call it once a second. */
    void tick() {
        if (--waitTicks > 0) {
            return;
        }
        try {
            if (needsPassport()) {
                attempt();
            } else {
                finish();
            }
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private boolean needsPassport() throws IOException {
        held = null;
        if (Files.notExists(file) || Files.size(file) == 0) {
            return environment.enrols();
        }
        Credential saved;
        try {
            saved = SwarmFile.CREDENTIAL.read(file);
        } catch (SwarmFileException e) {
            if (environment.enrols()) {
                // the setting may name the wrong file, which must not be overwritten
                throw new IOException(e.getMessage() + "; if it is a damaged passport, delete it", e);
            }
            return false;
        }
        if (saved.delegation() == null) {
            return false;
        }
        if (!saved.passport().key().equals(key.publicKey())
                || trust.checkRenewal(saved, java.time.Duration.ZERO) != null) {
            return true;
        }
        held = saved;
        // Between 33 % and 45 % of the lifetime, so that agents that enrolled together do not renew together.
        return hasUsed(saved, 0.33 + Math.floorMod(key.id(), 1_200) / 10_000.0);
    }

    private boolean hasUsed(Credential credential, double share) {
        long lifetimeMillis = credential.passport().untilMillis() - credential.issuedMillis();
        return trust.clock().millis() - credential.issuedMillis() >= share * lifetimeMillis;
    }

    private void attempt() throws IOException {
        if (awaited != null && attempts >= SILENT_ATTEMPTS) {
            fail("the issuer at " + Addresses.text(awaited) + " does not respond. It must be running, be reachable"
                    + " over UDP, and have security.delegation and the same security.keys and swarm.id");
        }
        awaited = null;
        Credential own = environment.issueOwn();
        if (own != null) {
            backOff();
            save(own);
        } else if (held == null) {
            JoinToken token = environment.token(); // without one, look again at the next tick
            backOff();
            send(resolve(token.seeds().getFirst()), EnrolmentRequest.of(nonce, trust.authority(), key, name, token));
        } else {
            backOff();
            renew(held);
        }
    }

    /** Starts an attempt, which times out later than the one before. */
    private void backOff() {
        int ticks = Math.min(1 << Math.min(attempts++, 10), held == null ? URGENT_RETRY_TICKS_MAX : RETRY_TICKS_MAX);
        waitTicks = ticks + random.nextInt(ticks / 2 + 1);
        nonce = random.nextLong();
    }

    private void renew(Credential credential) throws IOException {
        List<Address> issuers = environment.issuersFor(credential);
        if (issuers.isEmpty()) {
            throw new IOException("the swarm has no issuer with a valid delegation for this agent's principal");
        }
        send(
                issuers.get((attempts - 1) % issuers.size()),
                EnrolmentRequest.of(nonce, trust.authority(), key, name, credential));
    }

    private static Address resolve(HostPort issuer) throws IOException {
        try {
            return Addresses.of(issuer.resolve());
        } catch (UnknownHostException e) {
            throw new IOException("the issuer's address " + issuer + " does not resolve", e);
        }
    }

    private void send(Address issuer, EnrolmentRequest request) {
        awaited = issuer;
        environment.send(issuer, request);
    }

    /** Returns whether the agent is trying to get a passport. */
    boolean isRequesting() {
        return attempts > 0;
    }

    /** Returns whether a response belongs to the latest request. Thread-safe. */
    boolean expects(EnrolmentResponse response) {
        return response.nonce() == nonce;
    }

    void receive(EnrolmentResponse response) {
        Address issuer = awaited;
        if (issuer == null || !expects(response)) {
            return;
        }
        awaited = null;
        try {
            switch (response) {
                case EnrolmentResponse.Granted granted -> {
                    // An operator may have installed a passport in the meantime.
                    if (needsPassport()) {
                        save(granted.credential());
                    }
                }
                case EnrolmentResponse.Denied denied ->
                    fail("the issuer at " + Addresses.text(issuer) + " refused: " + denied.denial().explanation);
            }
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void save(Credential credential) throws IOException {
        Passport.ValidationError error = trust.validate(credential);
        if (error == Passport.ValidationError.FOREIGN
                || !credential.passport().key().equals(key.publicKey())) {
            throw new IOException("the issuer's passport is not for this agent and the key in security.authority");
        }
        if (error != null) {
            throw new IOException("the issuer's passport is not valid now: its clock or this machine's is wrong");
        }
        Denial denial = trust.checkRenewal(credential, java.time.Duration.ZERO);
        if (denial != null) {
            throw new IOException(denial.explanation);
        }
        if (held != null
                && credential.passport().untilMillis() <= held.passport().untilMillis()) {
            throw new IOException(Denial.DELEGATION_ENDS.explanation);
        }
        SwarmFile.CREDENTIAL.replace(file, credential);
        LOG.log(
                Logger.Level.INFO,
                "saved a passport from issuer "
                        + Encodings.hex(OwnerKey.idOf(credential.issuers().getFirst())) + " in " + file);
        finish();
    }

    private void finish() {
        attempts = 0;
        awaited = null;
        waitTicks = POLL_TICKS;
        troubles.clear(Trouble.ENROLMENT, "the agent has a current passport");
    }

    /** A failed renewal becomes a trouble only at half of the lifetime, so that an issuer's restart alerts nobody. */
    private void fail(String cause) {
        String reason = (held == null ? "cannot enrol: " : "cannot renew the passport: ") + cause;
        if (held != null && !hasUsed(held, 0.5)) {
            LOG.log(Logger.Level.INFO, reason);
            return;
        }
        String known = troubles.reason(Trouble.ENROLMENT);
        troubles.raise(Trouble.ENROLMENT, reason);
        if (!known.isEmpty() && !known.equals(reason)) {
            // Only the start of a trouble is logged automatically, and this is a new reason.
            LOG.log(Logger.Level.WARNING, reason);
        }
    }
}
