/**
 * Push-pull gossip: rumour mongering and anti-entropy (Demers et al. 1987; Karp et al. 2000). Start with
 * {@link Gossip}, which runs the rounds. {@code EntryMerger} merges what arrives.
 *
 * <p><b>States.</b> An entry in the {@code RumourQueue} is <i>fresh</i> until it is first sent, and leaves after a
 * bounded number of rounds or when it is superseded. The package {@code sync} has the states of the agent.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>Order and duplicates do not matter, and above the watermark no version goes back: for each key, a merge keeps the
 *     maximum of a total order ({@code StateProperties}).
 * <li>Equal roots mean equal states, because a root hashes all entries and the watermark ({@code StateProperties}).
 * <li>Connected agents converge even if every rumour is lost: rounds back off but go on comparing roots, and the
 *     descent of {@code Repair} is stateless, so any later round can repeat it ({@code RepairTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> Hashes do not collide, and the state fits in every agent's room. An agent that is alone, starts
 * together with its peers or makes no progress for 30 s may count as synchronised without the whole state.
 */
@NullMarked
package io.murmur.protocol.gossip;

import org.jspecify.annotations.NullMarked;
