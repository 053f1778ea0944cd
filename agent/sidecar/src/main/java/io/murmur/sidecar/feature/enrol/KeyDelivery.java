package io.murmur.sidecar.feature.enrol;

import io.murmur.config.Config;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Responds to requests that come without the swarm's key. An issuer delivers the keys with a passport, and any other
 * agent refers a returning one to the issuers. Keeps no state, and runs on the issuer's thread.
 *
 * <p>A sender without a token or passport learns only that an issuer runs here. Other agents stay silent.
 *
 * @param keys supplies this agent's current keys
 * @param issuers supplies the addresses of the listed issuers
 * @param mayReturn see {@link IssuerHistory#mayReturn}
 */
record KeyDelivery(
        OwnerKey key,
        Issuer issuer,
        Trust trust,
        Config.Swarm swarm,
        Duration returnWithin,
        Supplier<Keyring> keys,
        Supplier<List<Address>> issuers,
        Predicate<Credential> mayReturn) {
    /** With a clock that is further off, a job would not renew its passport in time. */
    private static final Duration EPHEMERAL_SKEW = Duration.ofMinutes(15);

    /** Returns the datagram to send back, which is never longer than the request, or null for none. */
    @Nullable
    Bytes respond(Address from, Bytes datagram) {
        JoinRequest request = JoinRequest.read(datagram);
        Delegation delegation = issuer.delegation();
        if (request == null) {
            issuer.refuseStranger();
            return null;
        }
        JoinResponse response = delegation != null ? decide(delegation, from, request) : refer(request);
        return response == null ? null : new JoinSeal(request.recipient(), request.key()).seal(response, key);
    }

    private JoinResponse decide(Delegation delegation, Address from, JoinRequest request) {
        Bytes authority = trust.signerOf(delegation);
        // With another fingerprint, the agent would reject the response, and a use of the token would be lost.
        if (authority == null
                || (request.renewed() == null && !request.fingerprint().equals(JoinToken.fingerprintOf(authority)))
                || !isAuthentic(request)) {
            issuer.refuseStranger();
            return new JoinResponse.Unknown();
        }
        long nowMillis = trust.clock().millis();
        JoinTokens.Status token = request.renewed() == null ? issuer.tokenOf(request) : null;
        long skewMillis = (token != null && token.ephemeral() ? EPHEMERAL_SKEW : Authority.CLOCK_SKEW).toMillis();
        // The clock is checked first, so that an agent that would reject the passport takes no use of the token.
        Denial denial = request.millis() < nowMillis - skewMillis || request.millis() > nowMillis + skewMillis
                ? Denial.CLOCK
                : issuer.admit(from, request, delegation);
        Credential renewed = request.renewed();
        if (denial == null && renewed != null && !mayReturn.test(renewed)) {
            denial = Denial.RETIRED;
        }
        if (denial != null) {
            issuer.deny(from, request, denial);
            return new JoinResponse.Denied(denial, nowMillis, authority, delegation);
        }
        Grant grant = new Grant(
                swarm.id(),
                swarm.topology() == Config.Topology.HIERARCHICAL,
                keys.get().encoded(),
                authority,
                issuer.issue(from, request, delegation),
                returnWithin,
                List.of());
        return new JoinResponse.Granted(grant, issuers.get());
    }

    private @Nullable JoinResponse refer(JoinRequest request) {
        Credential renewed = request.renewed();
        return isAuthentic(request) && (renewed == null || trust.checkRenewal(renewed, returnWithin) == null)
                ? new JoinResponse.Referral(issuers.get())
                : null;
    }

    /** Returns whether the sender holds a token that delivers keys, or a passport. Either may have ended. */
    private boolean isAuthentic(JoinRequest request) {
        Credential renewed = request.renewed();
        if (renewed == null) {
            JoinTokens.Status token = issuer.tokenOf(request);
            return token != null && token.deliversKeys() && trust.isSignedByAgent(request);
        }
        return renewed.passport().key().equals(request.key())
                && trust.isSignedByAgent(request)
                && trust.isAuthentic(renewed);
    }
}
