package io.murmur.sim.census;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.store.InMemoryRecordStore;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import org.jspecify.annotations.Nullable;

/** One agent's keys and disk. Both outlast its restarts. */
final class SimulatedHost implements CensusHost {
    private final SimulatedRoll roll;
    private final int index;
    private final long id;
    private final ValueInterner interner;
    private final RecordStore disk = new InMemoryRecordStore();

    private record ReceiptSigner(SimulatedRoll roll, Bytes publicKey) implements IdentitySigner {
        @Override
        public Bytes sign(Hash subject) {
            return roll.sign(publicKey, subject);
        }
    }

    SimulatedHost(SimulatedRoll roll, int index, long id, ValueInterner interner) {
        this.roll = roll;
        this.index = index;
        this.id = id;
        this.interner = interner;
    }

    @Override
    public Bytes authority() {
        return SimulatedRoll.AUTHORITY;
    }

    @Override
    public Hash identity() {
        return Hash.of(id, 0, 0, 0);
    }

    @Override
    public IdentitySigner signer() {
        return new ReceiptSigner(roll, IdealKeys.encode(id, SimulatedRoll.PUBLIC_KEY_BYTES));
    }

    @Override
    public SignatureCheck signatures() {
        return roll;
    }

    @Override
    public AggregateScheme scheme() {
        return roll.keys();
    }

    @Override
    public Bytes sign(Hash subject) {
        return roll.keys().sign(index, subject);
    }

    @Override
    public @Nullable Place place(Hash root) {
        return roll(root) == null ? null : roll.place(index);
    }

    @Override
    public void store(Place place) {
        // an agent on the roll has its place already
    }

    @Override
    public @Nullable Roll roll(Hash root) {
        return root.equals(roll.header().root()) ? roll : null;
    }

    @Override
    public RecordStore store() {
        return disk;
    }

    @Override
    public ValueInterner interner() {
        return interner;
    }
}
