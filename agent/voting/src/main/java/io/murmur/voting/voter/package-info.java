/**
 * An agent's work while it is in the voter set.
 *
 * <p>Start with {@link io.murmur.voting.voter.Voter}. Its {@code BallotBox} handles ballots, and an
 * {@code OpenBlock} hosts the agreement for each height.
 */
@NullMarked
package io.murmur.voting.voter;

import org.jspecify.annotations.NullMarked;
