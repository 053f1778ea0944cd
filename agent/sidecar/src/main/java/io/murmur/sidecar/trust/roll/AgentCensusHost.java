package io.murmur.sidecar.trust.roll;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsSecretKey;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys and places of a real agent. Confined to the event loop. Loads BLS at the first ballot. */
public final class AgentCensusHost implements CensusHost {
    /** The record with the agent's latest places, newest first. An older one is requested again when needed. */
    private static final String PLACES = "roll/places";

    private static final int PLACES_MAX = 8;

    private final OwnerKey owner;
    private final Authorities authorities;
    private final SignatureCheck signatures;
    private final RecordStore store;
    private final CensusBoard board;
    private @Nullable List<Place> places;

    /** The authorities that {@link #places} were checked against. */
    private List<Bytes> checked = List.of();

    public AgentCensusHost(
            OwnerKey owner, Authorities authorities, SignatureCheck signatures, RecordStore store, CensusBoard board) {
        this.owner = owner;
        this.authorities = authorities;
        this.signatures = authorities.asOne(signatures);
        this.store = store;
        this.board = board;
    }

    @Override
    public Bytes authority() {
        return authorities.current();
    }

    @Override
    public Hash identity() {
        return new Hasher().hash(Domain.IDENTITY, owner.publicKey().toArray(), 0, OwnerKey.PUBLIC_BYTES);
    }

    @Override
    public IdentitySigner signer() {
        return owner;
    }

    @Override
    public SignatureCheck signatures() {
        return signatures;
    }

    @Override
    public AggregateScheme scheme() {
        return new BlsScheme();
    }

    /** A choice from an earlier run can outlive the library. Its ballot is then invalid, and health says why. */
    @Override
    public Bytes sign(Hash subject) {
        return Bls.isAvailable()
                ? BlsSecretKey.derive(owner.secret()).sign(subject)
                : Bytes.of(new byte[AggregateScheme.SUM_BYTES]);
    }

    @Override
    public @Nullable Place place(Hash roll) {
        return places().stream()
                .filter(place -> place.roll().equals(roll))
                .findFirst()
                .orElse(null);
    }

    @Override
    public void store(Place place) {
        Stream<Place> others = places().stream().filter(other -> !other.roll().equals(place.roll()));
        places = Stream.concat(Stream.of(place), others).limit(PLACES_MAX).toList();
        RecordWriter to = new RecordWriter().u8(places.size());
        places.forEach(each -> each.write(to));
        store.persistAsync(Map.of(PLACES, to.toBytes()));
    }

    /** A new authority may sign the same rows, so the root alone does not show that a stored place is still valid. */
    private List<Place> places() {
        if (places == null || !checked.equals(authorities.all())) {
            checked = authorities.all();
            RecordReader from = new RecordReader(store.readAll().getOrDefault(PLACES, Bytes.NONE));
            places = from.list(from.u8(), Place::read).stream()
                    .filter(place -> place.isSignedBy(authority(), signatures, new Hasher()))
                    .toList();
        }
        return places;
    }

    @Override
    public @Nullable Roll roll(Hash root) {
        Roll roll = board.roll();
        return roll != null && roll.header().root().equals(root) ? roll : null;
    }

    @Override
    public RecordStore store() {
        return store;
    }
}
