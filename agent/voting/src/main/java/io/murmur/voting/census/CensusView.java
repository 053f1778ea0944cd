package io.murmur.voting.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.census.proof.CensusQuestion;

/**
 * One census, as an agent knows it.
 *
 * @param isOwn whether the agent is the asker
 * @param result current at the asker; elsewhere it has no counts until the asker closes the census
 * @param hasPlace whether the agent is known to be on the roll; false once the census has closed
 * @param choice the agent's choice, from 1, or 0 if it has made none
 * @param counted whether the agent has the asker's receipt for its ballot
 */
public record CensusView(
        Hash id,
        CensusQuestion question,
        boolean isOwn,
        CensusResult result,
        boolean hasPlace,
        int choice,
        boolean counted) {}
