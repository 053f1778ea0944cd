package io.murmur.sidecar.trust.authority;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsPublicKey;
import io.murmur.bls.BlsSecretKey;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.identity.SignedRecord;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import org.jspecify.annotations.Nullable;

/**
 * An agent's request for a place on the roll of a census.
 *
 * @param key the agent's public key
 * @param censusKey the BLS key with which it signs ballots
 * @param possession proves that the requester has the secret of {@code censusKey}
 * @param signature binds the other fields to {@code key}
 */
public record RollRequest(Bytes key, String name, Bytes censusKey, Bytes possession, Bytes signature)
        implements SignedRecord {
    private static final int FORMAT = 1;

    /** Creates a signed request. The BLS key is derived from the agent's secret, so it is the same every time. */
    public static RollRequest of(OwnerKey key, String name) {
        BlsSecretKey secret = BlsSecretKey.derive(key.secret());
        return new RollRequest(key.publicKey(), name, secret.publicKey().encode(), secret.provePossession(), Bytes.NONE)
                .signedBy(key);
    }

    public RollRequest signedBy(OwnerKey signer) {
        return new RollRequest(key, name, censusKey, possession, signer.sign(subject(new Hasher())));
    }

    /** Returns the BLS key if the signature and the proof of possession are valid, and otherwise null. */
    public @Nullable BlsPublicKey verifiedKey() {
        BlsPublicKey decoded = BlsPublicKey.read(censusKey);
        return decoded != null
                        && new VoteSignatures().verify(key, subject(new Hasher()), signature)
                        && decoded.verifyPossession(possession)
                ? decoded
                : null;
    }

    @Override
    public RecordWriter unsigned() {
        return new RecordWriter()
                .u8(FORMAT)
                .bytes(key)
                .text(name)
                .bytes(censusKey)
                .bytes(possession);
    }

    @Override
    public Domain domain() {
        return Domain.ROLL_REQUEST;
    }

    /** Decodes a request without verifying it. Returns null if the bytes are malformed. */
    static @Nullable RollRequest read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        return from.ifComplete(new RollRequest(
                from.bytes(OwnerKey.PUBLIC_BYTES),
                from.text(Member.NAME_BYTES_MAX),
                from.bytes(BlsPublicKey.BYTES),
                from.bytes(Bls.SIGNATURE_BYTES),
                from.bytes(SignatureCheck.SIGNATURE_BYTES)));
    }
}
