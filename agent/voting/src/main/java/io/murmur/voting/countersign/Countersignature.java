package io.murmur.voting.countersign;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.epoch.Epoch;

/**
 * A voter's ML-DSA-87 signature of a decided block.
 *
 * @param voter its index in the block's epoch
 * @param key its public key, of which the {@link Attestation} has only the fingerprint
 */
public record Countersignature(int voter, Bytes key, Bytes signature) {

    /** The length of an ML-DSA-87 public key. */
    public static final int KEY_BYTES = 2_592;

    /** The length of an ML-DSA-87 signature. */
    public static final int SIGNATURE_BYTES = 4_627;

    /** Returns the hash that a voter countersigns. */
    public static Hash subject(Epoch epoch, Block block, Hasher hasher) {
        return new RecordWriter().hash(epoch.hash()).hash(block.hash()).digest(Domain.COUNTERSIGNATURE, hasher);
    }

    /** Returns the fingerprint of a public key. */
    public static Hash fingerprint(Bytes key, Hasher hasher) {
        return hasher.hash(Domain.POST_QUANTUM_KEY, key.toArray(), 0, key.length());
    }

    /** Returns whether the key with this fingerprint signed the subject. */
    boolean isValid(Hash fingerprint, Hash subject, SignatureCheck postQuantum, Hasher hasher) {
        return fingerprint(key, hasher).equals(fingerprint) && postQuantum.verify(key, subject, signature);
    }

    void write(RecordWriter to) {
        to.u16(voter).bytes(key).bytes(signature);
    }

    static Countersignature read(RecordReader from) {
        return new Countersignature(from.u16(), from.bytes(KEY_BYTES), from.bytes(SIGNATURE_BYTES));
    }
}
