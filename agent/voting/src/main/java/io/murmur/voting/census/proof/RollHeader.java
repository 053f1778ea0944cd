package io.murmur.voting.census.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * What the authority signs of a roll: the list of the agents that may vote in a census.
 *
 * @param root the hash of all rows, which identifies the roll
 * @param size the number of places
 * @param weight the sum of their weights
 * @param signature the authority's signature of {@link #subject}
 */
public record RollHeader(Hash root, int size, long weight, Bytes signature) {
    /** The maximum number of places. */
    public static final int SIZE_MAX = 1 << 21;

    /** Returns the hash that the authority signs. */
    public static Hash subject(Hash root, int size, long weight, Hasher hasher) {
        return new RecordWriter().hash(root).u32(size).u64(weight).digest(Domain.CENSUS_ROLL, hasher);
    }

    public boolean isSignedBy(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        return signatures.verify(authority, subject(root, size, weight, hasher), signature);
    }

    /** Returns the weight that a certificate needs: more than two thirds. */
    public long quorum() {
        return 2 * weight / 3 + 1;
    }

    public RecordWriter write(RecordWriter to) {
        return to.hash(root).u32(size).u64(weight).sized(signature);
    }

    /** Reads a header. The reader records whether it is malformed. */
    public static RollHeader read(RecordReader from) {
        RollHeader header =
                new RollHeader(from.hash(), from.u32(), from.u64(), from.sized(SignatureCheck.SIGNATURE_BYTES));
        from.check(header.size >= 1 && header.size <= SIZE_MAX);
        from.check(header.weight >= header.size && header.weight <= (long) header.size * Integer.MAX_VALUE);
        return header;
    }
}
