package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.pair.SourceLimit.Rate;
import io.murmur.sidecar.trust.security.KeyAgreement;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PairKey;
import io.murmur.sidecar.trust.security.PairKey.Role;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handshake: hello, response, confirm. Neither side keeps state or computes on the curve until its cookie has
 * come back, so a spoofed source address costs one HMAC and changes nothing.
 */
final class Greeter {
    static final Rate HELLOS_PER_SOURCE = new Rate(40, 32);
    static final Rate HELLOS = new Rate(2_000, 1_024);
    static final Rate AGREEMENTS_PER_SOURCE = new Rate(10, 8);
    /** An agreement and the check of a passport take some hundred microseconds of the event loop. */
    static final Rate AGREEMENTS = new Rate(400, 256);

    private final KeyAgreement own;
    private final Admission admission;
    private final PairTable table;
    private final SecureRandom random;
    private final Output output;
    private final SourceLimit hellos = new SourceLimit(HELLOS_PER_SOURCE, HELLOS);
    private final SourceLimit inbound = new SourceLimit(AGREEMENTS_PER_SOURCE, AGREEMENTS);
    /** A separate allowance, so that a flood of greetings cannot keep this agent from reaching others. */
    private final SourceLimit outbound = new SourceLimit(AGREEMENTS_PER_SOURCE, AGREEMENTS);

    private Cookies cookies;

    /** The effects of a handshake. */
    interface Output {
        /** Sends a greeting under the swarm key of the one being handled. */
        void reply(Address to, Greeting greeting);

        /** Returns whether this agent has something to send to an address. */
        boolean awaits(Address address);

        void established(Address address, long nowNanos);

        void refused(long member, Refusal reason);
    }

    Greeter(OwnerKey owner, Admission admission, PairTable table, SecureRandom random, Output output) {
        this.own = new KeyAgreement(owner);
        this.admission = admission;
        this.table = table;
        this.random = random;
        this.cookies = new Cookies(random);
        this.output = output;
    }

    /** Invalidates all cookies, so that no recorded greeting yields a pair key again. */
    void renew() {
        cookies = new Cookies(random);
    }

    Greeting.Hello hello(Address to, boolean required, long nowNanos) {
        return new Greeting.Hello(cookies.issue(to, nowNanos), required);
    }

    void onHello(Address from, Greeting.Hello hello, long nowNanos) {
        if (hellos.tryAcquire(from, nowNanos)) {
            output.reply(from, new Greeting.Response(hello.cookie(), cookies.issue(from, nowNanos), credentials()));
        } else {
            output.refused(Refused.UNKNOWN, Refusal.RATE);
        }
    }

    void onResponse(Greeting.Response response, long nowNanos) {
        Cookies.Issued cookie = accept(response.initiatorCookie(), Role.INITIATOR, nowNanos);
        if (cookie == null) {
            return;
        }
        Credentials self = credentials();
        Credentials peer = response.sender();
        Bytes transcript = transcript(response.initiatorCookie(), response.responderCookie(), self);
        PairKey key = PairKey.derive(own, Role.INITIATOR, peer.publicKey(), transcript);
        if (key == null || table.conflicts(key, peer)) {
            output.refused(Refused.UNKNOWN, Refusal.GREETING);
        } else if (admit(peer, Refused.UNKNOWN, cookie.address(), response.responderCookie())) {
            table.add(cookie, Role.INITIATOR, key, peer, nowNanos);
            output.reply(
                    cookie.address(),
                    new Greeting.Confirm(response.initiatorCookie(), response.responderCookie(), key.proof(), self));
            output.established(cookie.address(), nowNanos);
        }
    }

    void onConfirm(Greeting.Confirm confirm, long nowNanos) {
        Cookies.Issued cookie = accept(confirm.responderCookie(), Role.RESPONDER, nowNanos);
        if (cookie == null) {
            return;
        }
        Credentials peer = confirm.sender();
        Bytes transcript = transcript(confirm.initiatorCookie(), confirm.responderCookie(), peer);
        PairKey key = PairKey.derive(own, Role.RESPONDER, peer.publicKey(), transcript);
        if (key == null || !key.isProvenBy(confirm.proof()) || table.conflicts(key, peer)) {
            output.refused(Refused.UNKNOWN, Refusal.GREETING);
        } else if (admit(peer, key.peer(), cookie.address(), confirm.initiatorCookie())) {
            table.add(cookie, Role.RESPONDER, key, peer, nowNanos);
            output.established(cookie.address(), nowNanos);
        }
    }

    void onDenial(Greeting.Denial denial, long nowNanos) {
        Cookies.Issued cookie = cookies.verify(denial.echo(), nowNanos);
        if (cookie == null) {
            output.refused(Refused.UNKNOWN, Refusal.GREETING);
        } else {
            admission.refusedBy(cookie.address(), denial.reason());
        }
    }

    /** Returns the content of an echoed cookie if its handshake may proceed to the key agreement, or null. */
    private Cookies.@Nullable Issued accept(Bytes echo, Role role, long nowNanos) {
        Cookies.Issued cookie = cookies.verify(echo, nowNanos);
        if (cookie == null) {
            output.refused(Refused.UNKNOWN, Refusal.GREETING);
            return null;
        }
        if (table.isOutdated(cookie, role)) {
            return null; // the normal result of a repeated hello
        }
        SourceLimit limit = role == Role.INITIATOR && output.awaits(cookie.address()) ? outbound : inbound;
        if (!limit.tryAcquire(cookie.address(), nowNanos)) {
            output.refused(Refused.UNKNOWN, Refusal.RATE);
            return null;
        }
        return cookie;
    }

    /** Returns whether a peer is admitted, and otherwise sends it the reason. */
    private boolean admit(Credentials peer, long provenId, Address address, Bytes peersCookie) {
        Refusal refusal = admission.check(peer.publicKey(), peer.credential());
        if (refusal != null) {
            output.refused(provenId, refusal);
            output.reply(address, new Greeting.Denial(peersCookie, refusal));
            admission.refused(address, peer, refusal);
        }
        return refusal == null;
    }

    private Credentials credentials() {
        return new Credentials(own.publicKey(), admission.credential());
    }

    /** Includes the initiator's credential, so that a relay cannot have it refused by name with another one. */
    static Bytes transcript(Bytes initiatorCookie, Bytes responderCookie, Credentials initiator) {
        return Greeting.join(Greeting.CONFIRM, initiatorCookie, responderCookie, initiator.credential());
    }
}
