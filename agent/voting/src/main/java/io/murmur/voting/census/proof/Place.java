package io.murmur.voting.census.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * One row of a roll, signed by the authority so that an agent without the roll can verify a ballot.
 *
 * @param roll the root of the roll
 * @param index the row's position, from 0
 * @param agent the voter's id
 * @param key the voter's public key in the {@link AggregateScheme}, whose proof of possession the authority has checked
 * @param signature the authority's signature of {@link #subject}
 */
public record Place(Hash roll, int index, long agent, Bytes key, Bytes signature) {
    /** Returns the hash that the authority signs. */
    public static Hash subject(Hash roll, int index, long agent, Bytes key, Hasher hasher) {
        return new RecordWriter().hash(roll).u32(index).u64(agent).bytes(key).digest(Domain.CENSUS_PLACE, hasher);
    }

    public boolean isSignedBy(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        return signatures.verify(authority, subject(roll, index, agent, key, hasher), signature);
    }

    public RecordWriter write(RecordWriter to) {
        return to.hash(roll).u32(index).u64(agent).bytes(key).sized(signature);
    }

    /** Reads a place. The reader records whether it is malformed. */
    public static Place read(RecordReader from) {
        Place place = new Place(
                from.hash(),
                from.u32(),
                from.u64(),
                from.bytes(AggregateScheme.KEY_BYTES),
                from.sized(SignatureCheck.SIGNATURE_BYTES));
        from.check(place.index >= 0 && place.index < RollHeader.SIZE_MAX);
        return place;
    }
}
