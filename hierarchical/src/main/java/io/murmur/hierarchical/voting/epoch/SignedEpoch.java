package io.murmur.hierarchical.voting.epoch;

import static io.murmur.hierarchical.voting.epoch.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * An epoch, and the word of the swarm's authority for it. The first epoch has to be signed, and every certificate leads back to a
 * signed one.
 *
 * @param signature the authority's, of {@link #subject}; {@link Bytes#NONE} for an epoch that follows from the chain alone
 */
public record SignedEpoch(Epoch epoch, Bytes signature) {
    private static final int EPOCH_BYTES_MAX = 0xFFFF;

    /** Returns what the authority signs. */
    public static Hash subject(Epoch epoch, Hasher hasher) {
        byte[] bytes = new byte[Hash.BYTES];
        epoch.hash().write(bytes, 0);
        return hasher.hash(Domain.AUTHORITY, bytes, 0, bytes.length);
    }

    /** Returns whether it says to be signed. */
    public boolean isSigned() {
        return signature.length() > 0;
    }

    /** Returns whether an authority signed it. */
    public boolean isBy(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        return isSigned() && signatures.isBy(authority, subject(epoch, hasher), signature);
    }

    /** Returns the only encoding. */
    public Bytes encode() {
        return new RecordWriter().sized(epoch.encode()).sized(signature).toBytes();
    }

    /** Reads a founding; null if the bytes are none. */
    public static @Nullable SignedEpoch read(Bytes bytes, Hasher hasher) {
        RecordReader from = new RecordReader(bytes);
        Bytes encoded = from.sized(EPOCH_BYTES_MAX);
        Bytes signature = from.sized(SIGNATURE_BYTES);
        from.check(signature.length() == 0 || signature.length() == SIGNATURE_BYTES);
        Epoch epoch = from.isWhole() ? Epoch.read(encoded, hasher) : null;
        return epoch == null ? null : new SignedEpoch(epoch, signature);
    }
}
