package io.murmur.sim.census;

import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Population;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.census.proof.RollHeader;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A roll of the initial agents, each with its index as its place and a weight of 1. Rows are computed when they are
 * needed. The signatures of the authority and of receipts are ideal. Thread-safe.
 */
public final class SimulatedRoll implements Roll, SignatureCheck {
    static final int PUBLIC_KEY_BYTES = 32;
    static final Bytes AUTHORITY = IdealKeys.encode(0, PUBLIC_KEY_BYTES);

    private static final long PURPOSE = 0xCE45;
    private static final ThreadLocal<Hasher> HASHER = ThreadLocal.withInitial(Hasher::new);

    private final long seed;
    private final IdealKeys ideal;
    private final BallotKeys keys;
    private final RollHeader header;

    /**
     * Creates the roll of a swarm.
     *
     * @param bls whether ballots have real signatures
     */
    public SimulatedRoll(long seed, int size, boolean bls) {
        this.seed = seed;
        this.ideal = new IdealKeys(SplitMix64.mix(seed, PURPOSE));
        this.keys = bls ? new RealKeys(ideal.secret()) : ideal;
        Hash root = Hash.of(SplitMix64.mix(seed, size), bls ? 1 : 0, 0, 0);
        this.header =
                new RollHeader(root, size, size, sign(AUTHORITY, RollHeader.subject(root, size, size, HASHER.get())));
    }

    /** Returns a host with an empty disk for an agent, which has its place from the start. */
    public CensusHost host(int index, ValueInterner interner) {
        return new SimulatedHost(this, index, Population.id(seed, index), interner);
    }

    /** Returns whether the encoding of a certificate proves its choice. */
    public boolean certifies(Bytes encoded) {
        CensusCertificate certificate = CensusCertificate.read(encoded);
        return certificate != null
                && certificate.verify(this, AUTHORITY, this, HASHER.get()) == CensusCertificate.Validity.VALID;
    }

    BallotKeys keys() {
        return keys;
    }

    @Nullable
    Place place(int index) {
        if (index >= header.size()) {
            return null;
        }
        long agent = Population.id(seed, index);
        Bytes key = keys.publicKey(index);
        return new Place(
                header.root(),
                index,
                agent,
                key,
                sign(AUTHORITY, Place.subject(header.root(), index, agent, key, HASHER.get())));
    }

    Bytes sign(Bytes publicKey, Hash subject) {
        return IdealKeys.encode(ideal.signature(IdealKeys.decode(publicKey), subject), SIGNATURE_BYTES);
    }

    @Override
    public boolean verify(Bytes publicKey, Hash subject, Bytes signature) {
        return publicKey.length() == PUBLIC_KEY_BYTES
                && sign(publicKey, subject).equals(signature);
    }

    @Override
    public RollHeader header() {
        return header;
    }

    @Override
    public int weight(int place) {
        return 1;
    }

    /** Searches all rows. Only an agent that joined later requests its place. */
    @Override
    public @Nullable Place placeOf(long agent) {
        return place(IntStream.range(0, header.size())
                .filter(index -> Population.id(seed, index) == agent)
                .findFirst()
                .orElse(header.size()));
    }

    @Override
    public boolean verify(int[] places, Hash subject, Bytes sum) {
        return keys.verify(places, subject, sum);
    }
}
