/**
 * Collects tombstones, and handles the return of an agent that has missed some. Start with {@link Deletions}.
 *
 * <p><b>States.</b> A state has no tombstones up to its <i>watermark</i>. An agent is <i>stale</i> if a peer's watermark
 * has passed the time at which it was last in sync. It then <i>rejoins</i> instead of merging.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A watermark removes only tombstones and expired entries, so a false one deletes no live value
 *     ({@code FalseWatermarkTest}).
 * <li>A stale agent spreads no value that the swarm may have deleted. Peers refuse its old values while its watermark
 *     is lower, and it withholds them from the moment that it gossips their watermark ({@code SequencesTest}).
 * <li>An agent raises the watermark only over deletions that it has not missed, and early only to free room
 *     ({@code SmallAgentTest}).
 * <li>This package removes live values only at the end of a {@link Rejoin}. In the same input it passes them to the host,
 *     unless they have expired or have no effect ({@code RejoinTest}).
 * <li>A tombstone stays while a lasting member that lacks it is absent, until that member is forgotten. Writes stop at
 *     the capacity meanwhile ({@code RetentionTest}).
 * <li>An ephemeral member shortens no lasting one's horizon ({@code JobsDecideNothingTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> Clocks are within the drift limit. Agents that stay in sync with each other are not stale, so
 * the sides of a partition always merge, and revive the keys whose tombstones one side has collected after it
 * forgot the other.
 */
@NullMarked
package io.murmur.protocol.deletion;

import org.jspecify.annotations.NullMarked;
