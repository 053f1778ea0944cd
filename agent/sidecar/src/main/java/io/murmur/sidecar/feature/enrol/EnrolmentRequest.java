package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.OwnerKey;
import org.jspecify.annotations.Nullable;

/**
 * An agent's request for a passport. It is padded to the length of the longest response, so that an issuer amplifies
 * no traffic towards a spoofed address. A replay gains nothing: the passport is useless without the agent's key.
 *
 * <p>It travels under the swarm's key, because the agent has no pair key before it has a passport.
 *
 * @param nonce matches the response to the request
 * @param authority the id of the key in the agent's {@code security.authority}
 * @param key the agent's public key
 * @param name the agent's name
 * @param renewed the passport to renew; null if the agent presents a token
 * @param token the id of the join token; 0 in a renewal
 * @param tokenSignature by the token's key; empty in a renewal
 * @param signature by the agent's key
 */
record EnrolmentRequest(
        long nonce,
        long authority,
        Bytes key,
        String name,
        @Nullable Credential renewed,
        long token,
        Bytes tokenSignature,
        Bytes signature)
        implements Application {
    private static final int FORMAT = 1;
    private static final int SIGNATURE_BYTES = 64;

    /** Creates a request for a first passport. */
    static EnrolmentRequest of(long nonce, Bytes authority, OwnerKey agent, String name, JoinToken token) {
        EnrolmentRequest request = unsigned(nonce, authority, agent, name, null, token.id());
        return request.signed(token.key().sign(request.subject()), agent);
    }

    /** Creates a request to renew a passport. */
    static EnrolmentRequest of(long nonce, Bytes authority, OwnerKey agent, String name, Credential renewed) {
        return unsigned(nonce, authority, agent, name, renewed, 0).signed(Bytes.NONE, agent);
    }

    private static EnrolmentRequest unsigned(
            long nonce, Bytes authority, OwnerKey agent, String name, @Nullable Credential renewed, long token) {
        return new EnrolmentRequest(
                nonce, OwnerKey.idOf(authority), agent.publicKey(), name, renewed, token, Bytes.NONE, Bytes.NONE);
    }

    private EnrolmentRequest signed(Bytes byToken, OwnerKey agent) {
        return new EnrolmentRequest(nonce, authority, key, name, renewed, token, byToken, agent.sign(subject()));
    }

    @Override
    public Hash subject() {
        return signedFields().digest(Domain.ENROLMENT, new Hasher());
    }

    private RecordWriter signedFields() {
        return new RecordWriter()
                .u8(FORMAT)
                .u64(nonce)
                .u64(authority)
                .bytes(key)
                .text(name)
                .sized(renewed == null ? Bytes.NONE : renewed.encode())
                .u64(token);
    }

    Bytes encode() {
        RecordWriter to = signedFields().sized(tokenSignature).bytes(signature);
        return to.bytes(Bytes.of(new byte[Math.max(0, EnrolmentResponse.BYTES_MAX - to.length())]))
                .toBytes();
    }

    /** Decodes a request; null if the bytes are malformed. Verifies no signature. */
    static @Nullable EnrolmentRequest read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        EnrolmentRequest request = new EnrolmentRequest(
                from.u64(),
                from.u64(),
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                from.text(Member.NAME_BYTES_MAX),
                Credential.read(from.sized(Credential.BYTES_MAX)),
                from.u64(),
                from.sized(SIGNATURE_BYTES),
                from.bytes(SIGNATURE_BYTES));
        // The encoding is canonical, so this checks every field and the padding.
        return request.encode().equals(bytes) ? request : null;
    }
}
