package io.murmur.voting.census;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.census.proof.RollHeader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A roll of the first agents of a test swarm, with signatures that are keyed hashes and add up as numbers. */
final class TestRoll implements Roll, AggregateScheme, SignatureCheck {
    static final Bytes AUTHORITY = key(-1, 32);

    private final Hasher hasher = new Hasher();
    private final int[] weights;
    private final RollHeader header;

    TestRoll(int... weights) {
        this.weights = weights;
        Hash root = Hash.of(Arrays.hashCode(weights), 1, 2, 3);
        long weight = IntStream.of(weights).asLongStream().sum();
        header = new RollHeader(
                root,
                weights.length,
                weight,
                sign(AUTHORITY, RollHeader.subject(root, weights.length, weight, hasher)));
    }

    static TestRoll ofEqual(int size) {
        return new TestRoll(IntStream.range(0, size).map(_ -> 1).toArray());
    }

    static Bytes key(long number, int length) {
        return Bytes.of(ByteBuffer.allocate(length).putLong(number).array());
    }

    private static long number(Bytes bytes) {
        return ByteBuffer.wrap(bytes.toArray()).getLong();
    }

    static Bytes sign(Bytes key, Hash subject) {
        return key(SplitMix64.mix(number(key), subject.prefix()), SIGNATURE_BYTES);
    }

    /** Returns the sum of some places' signatures. */
    static Bytes sum(IntStream places, Hash subject) {
        return key(
                places.mapToLong(place -> SplitMix64.mix(place, subject.prefix()))
                        .sum(),
                SUM_BYTES);
    }

    Place place(int index) {
        long agent = Swarm.member(index).id();
        Bytes key = key(index, KEY_BYTES);
        return new Place(
                header.root(),
                index,
                agent,
                key,
                sign(AUTHORITY, Place.subject(header.root(), index, agent, key, hasher)));
    }

    @Override
    public RollHeader header() {
        return header;
    }

    @Override
    public int weight(int place) {
        return weights[place];
    }

    @Override
    public @Nullable Place placeOf(long agent) {
        return IntStream.range(0, weights.length)
                .filter(index -> Swarm.member(index).id() == agent)
                .mapToObj(this::place)
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean verify(int[] places, Hash subject, Bytes sum) {
        return sum(IntStream.of(places), subject).equals(sum);
    }

    @Override
    public Bytes add(List<Bytes> signatures) {
        return key(signatures.stream().mapToLong(TestRoll::number).sum(), SUM_BYTES);
    }

    @Override
    public boolean verify(List<Bytes> keys, Hash subject, Bytes sum) {
        return sum(keys.stream().mapToInt(key -> (int) number(key)), subject).equals(sum);
    }

    @Override
    public boolean verify(Bytes publicKey, Hash subject, Bytes signature) {
        return sign(publicKey, subject).equals(signature);
    }
}
