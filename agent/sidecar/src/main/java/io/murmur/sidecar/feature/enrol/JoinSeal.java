package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.pair.HostChannel;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Signs and encrypts a {@link JoinResponse} for one request, and reverses that. The signature covers the request's
 * fresh key, so a response to an earlier request is worthless.
 *
 * @param recipient the fresh public key in the request
 * @param agent the public key of the agent that sent it
 */
record JoinSeal(Bytes recipient, Bytes agent) {
    /** The most issuers that a response names. */
    static final int ISSUERS_MAX = 4;

    private static final int UNKNOWN = 2;
    private static final int SEALED = 3;
    private static final int GRANTED = 0;
    private static final int REFERRAL = 0xFF;
    private static final int ECHO_BYTES = 8;
    private static final int HEADER_BYTES = 2 + ECHO_BYTES;
    private static final int ADDRESS_BYTES = 18;
    private static final int KEYS_MAX = 4;
    private static final int BODY_BYTES_MAX =
            JoinRequest.BYTES - HEADER_BYTES - SealedBox.OVERHEAD_BYTES - JoinRequest.SIGNATURE_BYTES;

    /** Returns the datagram, or null if it would be longer than the request, or the recipient's key is invalid. */
    @Nullable
    Bytes seal(JoinResponse response, OwnerKey responder) {
        RecordWriter body = new RecordWriter();
        switch (response) {
            case JoinResponse.Unknown _ -> {
                return header(UNKNOWN).toBytes();
            }
            case JoinResponse.Referral referral -> write(referral.issuers(), body.u8(REFERRAL));
            case JoinResponse.Denied denied ->
                body.u8(denied.denial().code)
                        .u64(denied.millis())
                        .bytes(denied.authority())
                        .sized(denied.delegation().encode());
            case JoinResponse.Granted granted -> {
                write(granted.grant(), body.u8(GRANTED));
                write(granted.issuers(), body);
            }
        }
        if (body.length() > BODY_BYTES_MAX) {
            return null;
        }
        if (!(response instanceof JoinResponse.Referral)) {
            body.bytes(responder.sign(subject(body.toBytes())));
        }
        Bytes sealed = SealedBox.seal(recipient, info(), body.toBytes());
        return sealed == null ? null : header(SEALED).bytes(sealed).toBytes();
    }

    private static void write(Grant grant, RecordWriter to) {
        List<String> keys = grant.keys().stream().limit(KEYS_MAX).toList();
        to.bytes(grant.authority())
                .sized(grant.credential().encode())
                .text(grant.swarmId())
                .u8(grant.hierarchical() ? 1 : 0)
                .u64(grant.returnWithin().toMillis())
                .u8(keys.size());
        keys.forEach(key -> to.bytes(Bytes.of(Base64.getDecoder().decode(key))));
    }

    private static void write(List<Address> issuers, RecordWriter to) {
        int room = Math.clamp((BODY_BYTES_MAX - to.length() - 1) / ADDRESS_BYTES, 0, ISSUERS_MAX);
        List<Address> sent = issuers.stream().limit(room).toList();
        to.u8(sent.size());
        sent.forEach(address -> to.u64(address.high()).u64(address.low()).u16(address.port()));
    }

    private RecordWriter header(int type) {
        return new RecordWriter().u8(HostChannel.KEYLESS).u8(type).bytes(recipient.part(0, ECHO_BYTES));
    }

    private Bytes info() {
        return new RecordWriter()
                .u8(HostChannel.KEYLESS)
                .u8(SEALED)
                .bytes(recipient)
                .bytes(agent)
                .toBytes();
    }

    private Hash subject(Bytes body) {
        return new RecordWriter().bytes(info()).bytes(body).digest(Domain.ENROLMENT, new Hasher());
    }

    /** Returns whether a datagram claims to respond to the request. It needs no cryptography. */
    boolean matches(Bytes datagram) {
        return datagram.length() >= HEADER_BYTES && datagram.part(2, ECHO_BYTES).equals(recipient.part(0, ECHO_BYTES));
    }

    /**
     * Decrypts a response, and verifies its chain of signatures. Checks no time and no revocation.
     *
     * @param box the key pair of {@link #recipient}
     * @param trusted whether a public key is the authority's
     * @return null if the datagram is no authentic response to the request
     */
    @Nullable
    JoinResponse open(Bytes datagram, SealedBox box, Predicate<Bytes> trusted) {
        if (datagram.equals(header(UNKNOWN).toBytes())) {
            return new JoinResponse.Unknown();
        }
        boolean sealed = matches(datagram)
                && datagram.part(0, HEADER_BYTES).equals(header(SEALED).toBytes());
        Bytes plain = sealed ? box.open(info(), datagram.part(HEADER_BYTES, datagram.length() - HEADER_BYTES)) : null;
        if (plain == null) {
            return null;
        }
        RecordReader from = new RecordReader(plain);
        int code = from.u8();
        if (code == REFERRAL) {
            List<Address> issuers = readAddresses(from);
            return from.isComplete() ? new JoinResponse.Referral(issuers) : null;
        }
        JoinResponse response = code == GRANTED ? readGrant(from) : readDenial(code, from);
        Bytes signature = from.bytes(JoinRequest.SIGNATURE_BYTES);
        if (response == null || !from.isComplete()) {
            return null;
        }
        SignatureCheck signatures = new VoteSignatures();
        Delegation delegation = delegationOf(response, trusted, signatures);
        Hash subject = subject(plain.part(0, plain.length() - signature.length()));
        return delegation != null && signatures.verify(delegation.issuer(), subject, signature) ? response : null;
    }

    /** Returns the responder's delegation, or null unless a trusted authority has signed it. */
    private @Nullable Delegation delegationOf(
            JoinResponse response, Predicate<Bytes> trusted, SignatureCheck signatures) {
        return switch (response) {
            case JoinResponse.Denied(var _, var _, Bytes authority, Delegation delegation)
            when trusted.test(authority) && delegation.isSignedBy(authority, signatures, new Hasher()) -> delegation;
            case JoinResponse.Granted(Grant grant, var _)
            when trusted.test(grant.authority())
                    && grant.credential().passport().key().equals(agent)
                    && grant.credential().validate(grant.authority(), 0, signatures, new Hasher())
                            != Passport.ValidationError.FOREIGN ->
                grant.credential().delegation();
            default -> null;
        };
    }

    private static @Nullable JoinResponse readDenial(int code, RecordReader from) {
        Denial denial = Denial.of(code);
        long millis = from.u64();
        Bytes authority = from.bytes(OwnerKey.PUBLIC_BYTES);
        Delegation delegation = Delegation.read(from.sized(Credential.BYTES_MAX));
        return denial == null || delegation == null
                ? null
                : new JoinResponse.Denied(denial, millis, authority, delegation);
    }

    private static @Nullable JoinResponse readGrant(RecordReader from) {
        Bytes authority = from.bytes(OwnerKey.PUBLIC_BYTES);
        Credential credential = Credential.read(from.sized(Credential.BYTES_MAX));
        String swarmId = from.text(BODY_BYTES_MAX);
        boolean hierarchical = from.u8() == 1;
        Duration returnWithin = Duration.ofMillis(from.u64());
        List<String> keys = from.list(
                from.u8(),
                key -> Base64.getEncoder()
                        .encodeToString(key.bytes(Keyring.KEY_BYTES).toArray()));
        from.check(!swarmId.isEmpty() && !returnWithin.isNegative() && !keys.isEmpty());
        List<Address> issuers = readAddresses(from);
        return credential == null
                ? null
                : new JoinResponse.Granted(
                        new Grant(swarmId, hierarchical, keys, authority, credential, returnWithin, List.of()),
                        issuers);
    }

    private static List<Address> readAddresses(RecordReader from) {
        int count = from.u8();
        from.check(count <= ISSUERS_MAX);
        return from.list(count, item -> new Address(item.u64(), item.u64(), item.u16()));
    }
}
