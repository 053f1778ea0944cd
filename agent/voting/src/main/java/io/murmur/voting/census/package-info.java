/**
 * The census: a vote of every agent on a roll. {@link io.murmur.voting.census.Censuses} is the entry point. An
 * agent's {@code BallotSender} sends its ballot to a {@code Collector} in its group, which sends the sum of the
 * signatures to the asker's {@code Tally}. Receipts travel the other way.
 *
 * <p>There is no leader and no consensus. An honest agent signs one choice and persists it before sending it, so two
 * certificates conflict only if more than a third of the weight signed both. A liar can delay a ballot, but cannot
 * change or suppress it while the voter reaches the asker.
 *
 * <p>Without faults a census costs two datagrams for each voter and two for each group. A lost datagram costs its
 * voters one turn.
 */
@NullMarked
package io.murmur.voting.census;

import org.jspecify.annotations.NullMarked;
