package io.murmur.sidecar.trust.roll;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsPublicKey;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.census.proof.RollHeader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A roll in memory. Thread-safe.
 *
 * @param agents the agents' ids, in ascending unsigned order
 * @param signatures the authority's signatures of all places, concatenated
 */
@SuppressWarnings("ArrayRecordComponent") // a million boxed rows would double the memory
record LoadedRoll(RollHeader header, long[] agents, int[] weights, BlsPublicKey[] keys, byte[] signatures)
        implements Roll {
    /** The heap that one place needs. */
    static final int PLACE_BYTES = 224;

    @Override
    public int weight(int place) {
        return weights[place];
    }

    @Override
    public @Nullable Place placeOf(long agent) {
        int low = 0;
        int high = agents.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(agents[middle], agent) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return agents[low] == agent ? place(low) : null;
    }

    private Place place(int index) {
        int length = SignatureCheck.SIGNATURE_BYTES;
        return new Place(
                header.root(),
                index,
                agents[index],
                keys[index].encode(),
                Bytes.copyOf(signatures, index * length, length));
    }

    @Override
    public boolean verify(int[] places, Hash subject, Bytes sum) {
        return Bls.verify(Arrays.stream(places).mapToObj(place -> keys[place]).toList(), subject, sum);
    }
}
