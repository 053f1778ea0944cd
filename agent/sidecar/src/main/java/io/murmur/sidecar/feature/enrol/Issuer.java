package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.Passport;
import java.io.IOException;
import java.lang.System.Logger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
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
    private final Consumer<Refusal> refusals;
    private final Map<Denial, Long> loggedMillis = new EnumMap<>(Denial.class);

    Issuer(OwnerKey key, OwnDelegation delegation, JoinTokens tokens, Trust trust, Consumer<Refusal> refusals) {
        this.key = key;
        this.delegation = delegation;
        this.tokens = tokens;
        this.trust = trust;
        this.refusals = refusals;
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
        if (request == null || !trust.signatures().verify(request.key(), request.subject(), request.signature())) {
            refusals.accept(Refusal.JOIN_TOKEN);
            return null;
        }
        long nowMillis = trust.clock().millis();
        Delegation current = delegation.current();
        if (current == null) {
            return deny(from, request, Denial.NO_DELEGATION);
        }
        if (request.authority() != OwnerKey.idOf(trust.authority())) {
            // The agent would reject the passport, and a use of the token would be lost.
            return deny(from, request, Denial.OTHER_AUTHORITY);
        }
        Credential renewed = request.renewed();
        Denial denial = renewed == null ? redeem(request, nowMillis) : checkRenewal(request, renewed, current);
        if (denial != null) {
            return deny(from, request, denial);
        }
        LOG.log(
                renewed == null ? Logger.Level.INFO : Logger.Level.DEBUG,
                "issued a passport to " + describe(from, request));
        List<Bytes> issuers = renewed == null ? List.of() : renewed.issuers();
        return new EnrolmentResponse.Granted(
                request.nonce(), Credential.issue(key, current, request.key(), request.name(), issuers, nowMillis));
    }

    private @Nullable Denial redeem(EnrolmentRequest request, long nowMillis) {
        JoinTokens.Status token = tokens.find(request.token());
        if (token == null || !trust.signatures().verify(token.key(), request.subject(), request.tokenSignature())) {
            return Denial.UNKNOWN_TOKEN;
        }
        if (trust.revoked().test(request.key())) {
            return Denial.REVOKED;
        }
        try {
            return tokens.use(token.id(), OwnerKey.idOf(request.key()), nowMillis);
        } catch (IOException e) {
            if (isLogDue(Denial.DISK)) {
                LOG.log(Logger.Level.ERROR, "cannot record the use of a join token, so no agent can enrol: " + e);
            }
            return Denial.DISK;
        }
    }

    private @Nullable Denial checkRenewal(EnrolmentRequest request, Credential renewed, Delegation current) {
        Passport passport = renewed.passport();
        if (!passport.key().equals(request.key()) || !passport.principal().equals(current.principal())) {
            return Denial.INVALID_PASSPORT;
        }
        Denial denial = trust.checkRenewal(renewed);
        return denial == null && current.untilMillis() <= passport.untilMillis() ? Denial.DELEGATION_ENDS : denial;
    }

    private EnrolmentResponse deny(Address from, EnrolmentRequest request, Denial denial) {
        if (denial.refusal != null) {
            refusals.accept(denial.refusal);
        }
        if (isLogDue(denial)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "refused a passport to " + describe(from, request) + ": " + denial.explanation);
        }
        return new EnrolmentResponse.Denied(request.nonce(), denial);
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

    private static String describe(Address from, EnrolmentRequest request) {
        return request.name() + " (" + Encodings.hex(OwnerKey.idOf(request.key())) + ") at "
                + Addresses.text(from)
                + (request.renewed() == null ? " with join token " + Encodings.hex(request.token()) : "");
    }
}
