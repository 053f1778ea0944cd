/**
 * Finds the address at which other agents reach this one, and relays datagrams where there is no direct path.
 *
 * <p>Start with {@link Paths}. {@link OwnAddress} chooses the advertised address, by an {@link AddressCheck} in which
 * other agents, the witnesses, dial it back. If none works, a {@link RelayClient} takes a slot at another agent's
 * {@link RelayServer}. {@link Detours} bypass single broken links.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A witness that withholds its dial-backs cannot take an agent off a working address, because one witness that
 *     reaches the address confirms it ({@code ObstaclesTest}). If the seeds are in other subnets, a witness in the
 *     agent's own may not suffice.
 * <li>A client leaves a relay that has crashed or forwards nothing, if another is available ({@code ObstaclesTest}).
 * <li>A detour is taken only after the agent's own tests of the direct link have failed, and ends when they succeed
 *     again ({@code ObstaclesTest}). A response may still return the way that its request came.
 * <li>An agent forwards and dials back at a bounded rate, of which one sender gets at most half
 *     ({@code RelayBudgetTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> Some honest agents are directly reachable, and a check asks one of them. NAT mappings outlast
 * the interval between a client's heartbeats. Relays and detours need pair keys: the host proves each frame's sender,
 * and seals its datagram for the destination.
 */
@NullMarked
package io.murmur.protocol.path;

import org.jspecify.annotations.NullMarked;
