package io.murmur.voting.census;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.Place;
import org.jspecify.annotations.Nullable;

/** The messages of a census, with their codec. */
public sealed interface CensusMessage {
    /** Returns the id of the census. */
    Hash census();

    /** A voter's signed choice, for a collector. */
    record Ballot(Hash census, int choice, Place place, Bytes signature) implements CensusMessage {}

    /** The sum of some ballots of one choice, for the asker. */
    record Sum(Hash census, int choice, Places places, Bytes signature) implements CensusMessage {}

    /**
     * The asker's response to a sum, which the collector forwards to the voters.
     *
     * @param counted the places of the sum that the asker has counted, now or earlier
     * @param again the others, which the collector must add up without those; not signed
     */
    record Receipt(Hash census, long attempt, Places counted, Places again, Bytes signature) implements CensusMessage {
        /** Returns the hash that the asker signs. */
        static Hash subject(Hash census, long attempt, Places counted, Hasher hasher) {
            return counted.write(new RecordWriter().hash(census).u64(attempt)).digest(Domain.CENSUS_RECEIPT, hasher);
        }
    }

    /** Requests the sender's place from the asker. */
    record PlaceRequest(Hash census) implements CensusMessage {}

    /** The requester's place, or null if it is not on the roll. */
    record PlaceResponse(Hash census, @Nullable Place place) implements CensusMessage {}

    /** Returns this message as a part of a datagram. */
    default Message.Extension wrap() {
        RecordWriter to = new RecordWriter().u8(Family.CENSUS).hash(census());
        RecordWriter written = switch (this) {
            case Ballot ballot -> ballot.place.write(to.u8(1).u8(ballot.choice)).bytes(ballot.signature);
            case Sum sum -> sum.places.write(to.u8(2).u8(sum.choice)).bytes(sum.signature);
            case Receipt receipt ->
                receipt.again
                        .write(receipt.counted.write(to.u8(3).u64(receipt.attempt)))
                        .sized(receipt.signature);
            case PlaceRequest _ -> to.u8(4);
            case PlaceResponse(var _, Place place) -> place == null ? to.u8(5) : place.write(to.u8(6));
        };
        return new Message.Extension(written.toBytes());
    }

    /** Decodes a message; null if it is malformed. */
    static @Nullable CensusMessage read(Bytes body) {
        RecordReader from = new RecordReader(body);
        from.check(from.u8() == Family.CENSUS);
        Hash census = from.hash();
        CensusMessage message = switch (from.u8()) {
            case 1 -> new Ballot(census, from.u8(), Place.read(from), from.bytes(AggregateScheme.SUM_BYTES));
            case 2 -> new Sum(census, from.u8(), Places.read(from), from.bytes(AggregateScheme.SUM_BYTES));
            case 3 ->
                new Receipt(
                        census,
                        from.u64(),
                        Places.read(from),
                        Places.read(from),
                        from.sized(SignatureCheck.SIGNATURE_BYTES));
            case 4 -> new PlaceRequest(census);
            case 5 -> new PlaceResponse(census, null);
            case 6 -> new PlaceResponse(census, Place.read(from));
            default -> null;
        };
        return from.ifComplete(message);
    }
}
