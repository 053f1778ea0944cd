package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Exchanges join tokens for passports, and renews passports. It writes to disk, and runs on one thread. */
final class Issuer {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.Issuer");
    private static final long LOG_INTERVAL_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final OwnerKey key;
    private final OwnDelegation delegation;
    private final JoinTokens tokens;
    private final Trust trust;
    private final Duration returnWithin;
    private final Consumer<Refusal> refusals;
    private final Log enrolled;
    private final IssuerDisk disk;
    private final Map<Denial, Long> loggedMillis = new EnumMap<>(Denial.class);

    /** Saves an enrolment durably. */
    @FunctionalInterface
    interface Log {
        void add(Enrollee enrollee) throws IOException;
    }

    Issuer(
            OwnerKey key,
            OwnDelegation delegation,
            JoinTokens tokens,
            Trust trust,
            Duration returnWithin,
            Consumer<Refusal> refusals,
            Log enrolled,
            IssuerDisk disk) {
        this.key = key;
        this.delegation = delegation;
        this.tokens = tokens;
        this.trust = trust;
        this.returnWithin = returnWithin;
        this.refusals = refusals;
        this.enrolled = enrolled;
        this.disk = disk;
    }

    /** Returns the delegation that is in force, or null. */
    @Nullable
    Delegation delegation() {
        return delegation.current();
    }

    /** Issues a passport to this agent itself. Returns null without a delegation. */
    @Nullable
    Credential issueOwn(String name) {
        Delegation current = delegation.current();
        return current == null
                ? null
                : Credential.issue(
                        key,
                        current,
                        key.publicKey(),
                        name,
                        List.of(),
                        trust.clock().millis());
    }

    /** Returns the response to a request, or null if the request is malformed or its agent did not sign it. */
    @Nullable
    EnrolmentResponse respond(Address from, Bytes bytes) {
        EnrolmentRequest request = EnrolmentRequest.read(bytes);
        if (request == null || !trust.isSignedByAgent(request)) {
            refuseStranger();
            return null;
        }
        Delegation current = delegation.current();
        Denial denial = current == null ? Denial.NO_DELEGATION : check(from, request, current);
        if (current != null && denial == null) {
            return new EnrolmentResponse.Granted(request.nonce(), issue(from, request, current));
        }
        deny(from, request, Objects.requireNonNull(denial));
        return new EnrolmentResponse.Denied(request.nonce(), denial);
    }

    private @Nullable Denial check(Address from, EnrolmentRequest request, Delegation current) {
        if (!trust.authorities().anySigned(authority -> OwnerKey.idOf(authority) == request.authority())) {
            // The agent would reject the passport, and a use of the token would be lost.
            return Denial.OTHER_AUTHORITY;
        }
        Credential renewed = request.renewed();
        if (renewed == null) {
            return tokenOf(request) == null ? Denial.UNKNOWN_TOKEN : admit(from, request, current);
        }
        Denial denial = admit(from, request, current);
        boolean futile = denial == null
                && current.untilMillis() <= renewed.passport().untilMillis()
                && trust.clock().millis() >= renewed.passport().fromMillis()
                && trust.isCurrent(renewed);
        return futile ? Denial.DELEGATION_ENDS : denial;
    }

    /** Returns the token that has signed a request, or null. */
    JoinTokens.@Nullable Status tokenOf(Application request) {
        JoinTokens.Status token = tokens.find(request.token());
        return token != null
                        && token.team() == null
                        && trust.signatures().verify(token.key(), request.subject(), request.tokenSignature())
                ? token
                : null;
    }

    /** Returns why a request with valid signatures is denied. If it is not, saves the enrolment and its use. */
    @Nullable
    Denial admit(Address from, Application request, Delegation current) {
        Credential renewed = request.renewed();
        if (renewed == null) {
            return trust.revoked().test(request.key()) ? Denial.REVOKED : redeem(from, request);
        }
        Passport passport = renewed.passport();
        return passport.key().equals(request.key()) && passport.principal().equals(current.principal())
                ? trust.checkRenewal(renewed, returnWithin)
                : Denial.INVALID_PASSPORT;
    }

    private @Nullable Denial redeem(Address from, Application request) {
        try {
            long agent = OwnerKey.idOf(request.key());
            long nowMillis = trust.clock().millis();
            Denial denial = tokens.use(request.token(), agent, nowMillis);
            if (denial == null) {
                enrolled.add(new Enrollee(agent, request.token(), nowMillis, from, request.name()));
            }
            return denial;
        } catch (IOException e) {
            disk.onFailure(e);
            return Denial.DISK;
        }
    }

    /** Issues the passport for a request that is {@linkplain #admit admitted}. */
    Credential issue(Address from, Application request, Delegation current) {
        Credential renewed = request.renewed();
        LOG.log(
                renewed == null || trust.hasLapsed(renewed) ? Logger.Level.INFO : Logger.Level.DEBUG,
                "issued a passport to " + describe(from, request));
        if (renewed == null && isEphemeral(request)) {
            return Credential.issueEphemeral(
                    key,
                    current,
                    request.key(),
                    request.name(),
                    request.token(),
                    trust.clock().millis());
        }
        List<Bytes> issuers = renewed == null ? List.of() : renewed.issuers();
        return Credential.issue(
                key,
                current,
                request.key(),
                request.name(),
                issuers,
                trust.clock().millis());
    }

    private boolean isEphemeral(Application request) {
        JoinTokens.Status token = tokens.find(request.token());
        return token == null || token.ephemeral(); // it may have been dropped since the request was admitted
    }

    /** Counts a request that proves no token or passport. It is not logged, because anyone can send it. */
    void refuseStranger() {
        refusals.accept(Refusal.JOIN_TOKEN);
    }

    /** Counts and logs a denial. */
    void deny(Address from, Application request, Denial denial) {
        if (denial.refusal != null) {
            refusals.accept(denial.refusal);
        }
        if (isLogDue(denial)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "refused a passport to " + describe(from, request) + ": " + denial.explanation);
        }
    }

    private boolean isLogDue(Denial denial) {
        long nowMillis = trust.clock().millis();
        Long last = loggedMillis.get(denial);
        boolean due = last == null || Math.abs(nowMillis - last) >= LOG_INTERVAL_MILLIS;
        if (due) {
            loggedMillis.put(denial, nowMillis);
        }
        return due;
    }

    private static String describe(Address from, Application request) {
        return request.name() + " (" + Encodings.hex(OwnerKey.idOf(request.key())) + ") at "
                + Addresses.text(from)
                + (request.renewed() == null ? " with join token " + Encodings.hex(request.token()) : "");
    }
}
