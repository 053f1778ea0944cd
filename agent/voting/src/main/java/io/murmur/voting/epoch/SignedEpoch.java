package io.murmur.voting.epoch;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * An epoch with the authority's signature, if it has one. The first epoch must be signed, and every certificate traces
 * back to a signed epoch.
 *
 * @param signature the authority's signature of {@link #subject}; {@link Bytes#NONE} for an epoch derived from the
 *     chain
 */
public record SignedEpoch(Epoch epoch, Bytes signature) {
    private static final int EPOCH_BYTES_MAX = 0xFFFF;

    /** Returns the hash that the authority signs. */
    public static Hash subject(Epoch epoch, Hasher hasher) {
        return new RecordWriter().hash(epoch.hash()).digest(Domain.AUTHORITY, hasher);
    }

    /** Returns whether there is a signature, valid or not. */
    public boolean isSigned() {
        return signature.length() > 0;
    }

    public boolean isSignedBy(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        return isSigned() && signatures.verify(authority, subject(epoch, hasher), signature);
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return new RecordWriter().sized(epoch.encode()).sized(signature).toBytes();
    }

    /** Decodes a signed epoch; null if the bytes are malformed. Does not verify the signature. */
    public static @Nullable SignedEpoch read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        Bytes encoded = from.sized(EPOCH_BYTES_MAX);
        Bytes signature = from.sized(SIGNATURE_BYTES);
        from.check(signature.length() == 0 || signature.length() == SIGNATURE_BYTES);
        Epoch epoch = from.isComplete() ? Epoch.read(encoded, hasher) : null;
        return epoch == null ? null : new SignedEpoch(epoch, signature);
    }
}
