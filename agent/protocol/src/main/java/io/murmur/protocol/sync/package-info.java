/**
 * Decides whether an agent has its peers' entries, and up to when. Start with {@link Synchronisation}.
 *
 * <p>An agent <i>matches</i> a peer when both have the same entries. That alone proves little: two agents that return
 * together match although both lack the swarm's later writes. So each agent keeps a {@link History} of the periods in
 * which its state was replicated. One that is not current requests the history of each peer that it matches, and
 * continues the first that reaches the present, because that peer <i>kept running</i>.
 *
 * <p><b>States.</b> {@link SyncState} defines them. An agent starts as new, or as returning if it has a history, or as
 * incomplete if it stopped so.
 * <pre>
 * from                       to          when
 * current                    returning   it has matched no peer for too long
 * any                        incomplete  it refuses an entry for lack of room
 * incomplete                 returning   it matches a peer that has a history, or its peers have nothing more to send;
 *                                        in a tree it also awaits its last {@code RefusedEntry}
 * incomplete                 rejoining   the same, while a rejoin runs
 * any but incomplete         rejoining   a rejoin withholds its values
 * rejoining                  returning   the rejoin ends
 * new, returning, rejoining  current     it matches a peer that kept running, or concludes that none did
 * </pre>
 *
 * <p><b>Invariants</b> ({@code SynchronisationTest}).
 * <ol>
 * <li>An agent that has refused an entry is not ready, and does not claim to have every entry up to a later time, until
 *     a peer has had nothing more to send.
 * <li>An agent that has synchronised stays ready, except while it is incomplete.
 * </ol>
 *
 * <p><b>Assumptions.</b> Peers serve true histories, and their clocks differ by at most the permitted drift. New agents
 * that reach only each other cannot be told from a new swarm, so they become current.
 */
@NullMarked
package io.murmur.protocol.sync;

import org.jspecify.annotations.NullMarked;
