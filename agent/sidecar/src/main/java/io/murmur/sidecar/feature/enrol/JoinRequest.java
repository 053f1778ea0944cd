package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.pair.HostChannel;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import org.jspecify.annotations.Nullable;

/**
 * A request for a passport and the swarm's keys, in a datagram that needs no swarm key. It is as long as the longest
 * response. A replay gains nothing, because only the holder of the recipient's key can read the response.
 *
 * @param recipient the fresh public key for which the response is sealed
 * @param millis the agent's clock
 * @param key the agent's public key
 * @param renewed the agent's passport; null if it presents a token
 * @param fingerprint of the authority that the token names; empty with a passport
 * @param token the id of the join token; 0 with a passport
 * @param tokenSignature by the token's key; empty with a passport
 * @param signature by the agent's key
 */
record JoinRequest(
        Bytes recipient,
        long millis,
        Bytes key,
        String name,
        @Nullable Credential renewed,
        Bytes fingerprint,
        long token,
        Bytes tokenSignature,
        Bytes signature)
        implements Application {
    /** The smallest {@code transport.mtu}. */
    static final int BYTES = 1_200;

    static final int TYPE = 1;
    static final int SIGNATURE_BYTES = 64;

    static JoinRequest of(Bytes recipient, long millis, OwnerKey agent, String name, JoinToken token) {
        JoinRequest request = new JoinRequest(
                recipient,
                millis,
                agent.publicKey(),
                name,
                null,
                token.fingerprint(),
                token.id(),
                Bytes.NONE,
                Bytes.NONE);
        return request.signed(token.key().sign(request.subject()), agent);
    }

    static JoinRequest of(Bytes recipient, long millis, OwnerKey agent, String name, Credential renewed) {
        return new JoinRequest(
                        recipient, millis, agent.publicKey(), name, renewed, Bytes.NONE, 0, Bytes.NONE, Bytes.NONE)
                .signed(Bytes.NONE, agent);
    }

    /** Returns the recipient of a datagram that {@link #matches}, without verifying it. */
    static Bytes recipientOf(Bytes datagram) {
        return datagram.part(2, SealedBox.KEY_BYTES);
    }

    private JoinRequest signed(Bytes byToken, OwnerKey agent) {
        return new JoinRequest(
                recipient, millis, key, name, renewed, fingerprint, token, byToken, agent.sign(subject()));
    }

    /** The leading bytes separate this hash from those of a response and of an {@link EnrolmentRequest}. */
    @Override
    public Hash subject() {
        return signedFields().digest(Domain.ENROLMENT, new Hasher());
    }

    private RecordWriter signedFields() {
        return new RecordWriter()
                .u8(HostChannel.KEYLESS)
                .u8(TYPE)
                .bytes(recipient)
                .u64(millis)
                .bytes(key)
                .text(name)
                .sized(renewed == null ? Bytes.NONE : renewed.encode())
                .sized(fingerprint)
                .u64(token);
    }

    Bytes encode() {
        RecordWriter to = signedFields().sized(tokenSignature).bytes(signature);
        return to.bytes(Bytes.of(new byte[BYTES - to.length()])).toBytes();
    }

    /** Returns whether a datagram has the type and length of a request. */
    static boolean matches(Bytes datagram) {
        return datagram.length() == BYTES && datagram.at(1) == TYPE;
    }

    /** Decodes a request; null if the bytes are malformed. Verifies no signature. */
    static @Nullable JoinRequest read(Bytes datagram) {
        RecordReader from = new RecordReader(datagram);
        from.check(from.u8() == HostChannel.KEYLESS && from.u8() == TYPE);
        JoinRequest request = new JoinRequest(
                from.bytes(SealedBox.KEY_BYTES),
                from.u64(),
                from.bytes(OwnerKey.PUBLIC_BYTES),
                from.text(Member.NAME_BYTES_MAX),
                Credential.read(from.sized(Credential.BYTES_MAX)),
                from.sized(JoinToken.FINGERPRINT_BYTES),
                from.u64(),
                from.sized(SIGNATURE_BYTES),
                from.bytes(SIGNATURE_BYTES));
        // The encoding is canonical, so this checks every field and the padding.
        return request.signature.length() > 0 && request.encode().equals(datagram) ? request : null;
    }
}
