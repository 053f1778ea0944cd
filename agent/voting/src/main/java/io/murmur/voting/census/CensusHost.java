package io.murmur.voting.census;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import org.jspecify.annotations.Nullable;

/** The keys, rolls and storage that an agent needs for a census. Called during an input, so nothing may take long. */
public interface CensusHost {
    /** Returns the public key that signs rolls and places. */
    Bytes authority();

    /** Returns the hash of the agent's public key, which names its owned entries. */
    Hash identity();

    /** Returns the agent's own signer. An asker signs receipts with it. */
    IdentitySigner signer();

    /** Returns the check for the signatures of the authority and of {@link #signer}. */
    SignatureCheck signatures();

    /** Returns the scheme of ballots. Not called before a ballot is cast or received. */
    AggregateScheme scheme();

    /** Signs with the agent's key in the {@link #scheme}. */
    Bytes sign(Hash subject);

    /** Returns the agent's place in a roll, or null to request it from the asker. */
    @Nullable
    Place place(Hash roll);

    /** Stores the agent's place, which came from an asker and has the authority's signature. */
    void store(Place place);

    /** Returns a whole roll, or null if it is not loaded. Called once a second until an open census has its roll. */
    @Nullable
    Roll roll(Hash root);

    /** Returns durable storage. Censuses use only the names that start with {@code census/}. */
    RecordStore store();

    /** Returns the interner that the agents of this host share. */
    default ValueInterner interner() {
        return ValueInterner.NONE;
    }
}
