package io.murmur.voting.countersign;

import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.epoch.Epoch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The authority's statement of an epoch and its voters' post-quantum keys. The epoch's hash covers the voters, their
 * weights and the quorum.
 *
 * @param millis when it was signed. Agents use the latest attestation of an epoch
 * @param fingerprints by voter; {@link Hash#ZERO} for a voter without a key
 * @param postQuantumSignature the authority's ML-DSA-87 signature, which a verifier relies on
 * @param signature its Ed25519 signature of all other components, so that agents need no second key of the authority
 */
public record Attestation(
        Hash epoch, long millis, List<Hash> fingerprints, Bytes postQuantumSignature, Bytes signature) {

    private static final int FORMAT = 1;

    /** Creates an attestation, signed with both keys of the authority. */
    public static Attestation of(
            Epoch epoch,
            long millis,
            List<Hash> fingerprints,
            IdentitySigner postQuantum,
            IdentitySigner classical,
            Hasher hasher) {
        Attestation unsigned = new Attestation(epoch.hash(), millis, List.copyOf(fingerprints), Bytes.NONE, Bytes.NONE);
        Bytes first = postQuantum.sign(subject(unsigned.statement(), hasher));
        Bytes second = classical.sign(subject(unsigned.statement().bytes(first), hasher));
        return new Attestation(epoch.hash(), millis, unsigned.fingerprints, first, second);
    }

    private RecordWriter statement() {
        RecordWriter to = new RecordWriter().u8(FORMAT).hash(epoch).u64(millis).u16(fingerprints.size());
        fingerprints.forEach(to::hash);
        return to;
    }

    private static Hash subject(RecordWriter signed, Hasher hasher) {
        return hasher.hash(Domain.ATTESTATION, signed.toArray(), 0, signed.length());
    }

    /** Returns whether the Ed25519 signature is that of an authority. */
    public boolean isSignedBy(Bytes authority, SignatureCheck classical, Hasher hasher) {
        return classical.verify(authority, subject(statement().bytes(postQuantumSignature), hasher), signature);
    }

    /** Returns whether the ML-DSA-87 signature is that of an authority. */
    boolean isCountersignedBy(Bytes authority, SignatureCheck postQuantum, Hasher hasher) {
        return postQuantum.verify(authority, subject(statement(), hasher), postQuantumSignature);
    }

    /** Returns the fingerprint of a voter's key; {@link Hash#ZERO} if it has none, or if there is no such voter. */
    public Hash fingerprint(int voter) {
        return voter >= 0 && voter < fingerprints.size() ? fingerprints.get(voter) : Hash.ZERO;
    }

    /** Returns the name of the entry that publishes it. */
    public String name() {
        return DecisionNames.ATTESTATION + epoch.hex().substring(0, 16);
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return statement().bytes(postQuantumSignature).bytes(signature).toBytes();
    }

    /** Decodes an attestation; null if the bytes are malformed. Does not verify the signatures. */
    public static @Nullable Attestation read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        Hash epoch = from.hash();
        long millis = from.u64();
        int voters = from.u16();
        from.check(millis >= 0 && voters > 0 && voters <= Epoch.VOTERS_MAX);
        return from.ifComplete(new Attestation(
                epoch,
                millis,
                from.list(voters, RecordReader::hash),
                from.bytes(Countersignature.SIGNATURE_BYTES),
                from.bytes(SignatureCheck.SIGNATURE_BYTES)));
    }
}
