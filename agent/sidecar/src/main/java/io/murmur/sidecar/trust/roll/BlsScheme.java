package io.murmur.sidecar.trust.roll;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsPublicKey;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.AggregateScheme;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The signatures of ballots. Without the native library every signature counts as invalid. */
final class BlsScheme implements AggregateScheme {
    @Override
    public @Nullable Bytes add(List<Bytes> signatures) {
        return Bls.isAvailable() ? Bls.add(signatures) : null;
    }

    @Override
    public boolean verify(List<Bytes> keys, Hash subject, Bytes sum) {
        if (!Bls.isAvailable()) {
            return false;
        }
        List<BlsPublicKey> decoded = keys.stream()
                .flatMap(key -> Stream.ofNullable(BlsPublicKey.read(key)))
                .toList();
        return decoded.size() == keys.size() && Bls.verify(decoded, subject, sum);
    }
}
