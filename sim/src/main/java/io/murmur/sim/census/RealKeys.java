package io.murmur.sim.census;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsPublicKey;
import io.murmur.bls.BlsSecretKey;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** BLS keys, derived from a seed on first use. */
final class RealKeys implements BallotKeys {
    private final long seed;

    /** Native objects, which a checkpoint cannot hold. Null until the first use, also after a checkpoint is read. */
    private transient @Nullable Map<Integer, BlsSecretKey> derived;

    RealKeys(long seed) {
        this.seed = seed;
    }

    private synchronized Map<Integer, BlsSecretKey> derived() {
        if (derived == null) {
            derived = new ConcurrentHashMap<>();
        }
        return derived;
    }

    private BlsSecretKey key(int place) {
        return derived()
                .computeIfAbsent(
                        place,
                        _ -> BlsSecretKey.derive(ByteBuffer.allocate(BlsSecretKey.SEED_BYTES_MIN)
                                .putLong(seed)
                                .putInt(place)
                                .array()));
    }

    @Override
    public Bytes publicKey(int place) {
        return key(place).publicKey().encode();
    }

    @Override
    public Bytes sign(int place, Hash subject) {
        return key(place).sign(subject);
    }

    @Override
    public @Nullable Bytes add(List<Bytes> signatures) {
        return Bls.add(signatures);
    }

    @Override
    public boolean verify(List<Bytes> keys, Hash subject, Bytes sum) {
        List<BlsPublicKey> points = keys.stream()
                .flatMap(key -> Stream.ofNullable(BlsPublicKey.read(key)))
                .toList();
        return points.size() == keys.size() && Bls.verify(points, subject, sum);
    }

    @Override
    public boolean verify(int[] places, Hash subject, Bytes sum) {
        return Bls.verify(
                IntStream.of(places).mapToObj(place -> key(place).publicKey()).toList(), subject, sum);
    }
}
