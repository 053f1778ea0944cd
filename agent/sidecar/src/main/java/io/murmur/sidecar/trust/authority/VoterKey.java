package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.MlDsa;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PostQuantumKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.countersign.Countersignature;
import org.jspecify.annotations.Nullable;

/**
 * An agent's post-quantum public key, on its way to the authority. Both of the agent's keys sign it.
 *
 * @param key its Ed25519 public key, by which an epoch names it
 */
public record VoterKey(Bytes key, String name, Bytes postQuantumKey, Bytes signature, Bytes postQuantumSignature) {

    private static final int FORMAT = 1;

    /** Derives and signs the post-quantum key of an agent. */
    public static VoterKey of(OwnerKey identity, String name) {
        PostQuantumKey postQuantum = new PostQuantumKey(identity);
        Bytes derived = postQuantum.publicKey();
        Hash subject = new VoterKey(identity.publicKey(), name, derived, Bytes.NONE, Bytes.NONE).subject();
        return new VoterKey(identity.publicKey(), name, derived, identity.sign(subject), postQuantum.sign(subject));
    }

    private RecordWriter unsigned() {
        return new RecordWriter().u8(FORMAT).bytes(key).text(name).bytes(postQuantumKey);
    }

    private Hash subject() {
        return unsigned().digest(Domain.POST_QUANTUM_REQUEST, new Hasher());
    }

    /** Returns whether the holder of both secret keys signed it. */
    public boolean hasValidSignatures() {
        Hash subject = subject();
        return new VoteSignatures().verify(key, subject, signature)
                && MlDsa.verify(postQuantumKey, subject, postQuantumSignature);
    }

    /** Returns the fingerprint of the post-quantum key. */
    public Hash fingerprint() {
        return Countersignature.fingerprint(postQuantumKey, new Hasher());
    }

    Bytes encode() {
        return unsigned().bytes(signature).bytes(postQuantumSignature).toBytes();
    }

    /** Decodes it without checking the signatures. Returns null if the bytes are malformed. */
    static @Nullable VoterKey read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        return from.ifComplete(new VoterKey(
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                from.text(Member.NAME_BYTES_MAX),
                from.bytes(Countersignature.KEY_BYTES),
                from.bytes(SignatureCheck.SIGNATURE_BYTES),
                from.bytes(Countersignature.SIGNATURE_BYTES)));
    }
}
