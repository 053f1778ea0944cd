package io.murmur.voting.census.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A signature scheme in which signatures of one subject add up to one, such as BLS. The host provides it. */
public interface AggregateScheme {
    /** The length of a public key. */
    int KEY_BYTES = 48;

    /** The length of a signature, and of a sum of signatures. */
    int SUM_BYTES = 96;

    /** Returns the sum of one or more signatures or sums; null if one is malformed. */
    @Nullable
    Bytes add(List<Bytes> signatures);

    /** Returns whether a sum consists of exactly one signature of the subject for each key. */
    boolean verify(List<Bytes> keys, Hash subject, Bytes sum);
}
