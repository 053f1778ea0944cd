/**
 * The census: a vote of every agent on a roll. {@link io.murmur.voting.census.Censuses} is the entry point. An
 * agent's {@code BallotSender} sends its ballot to a {@code Collector} in its group, which sends the sum of the
 * signatures to the asker's {@code Tally}. Receipts travel the other way.
 */
@NullMarked
package io.murmur.voting.census;

import org.jspecify.annotations.NullMarked;
