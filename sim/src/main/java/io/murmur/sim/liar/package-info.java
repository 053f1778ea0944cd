/**
 * Byzantine members. Each runs an ordinary agent behind a {@link io.murmur.sim.liar.Liar}, which alters or withholds its
 * datagrams. Between rounds the {@link io.murmur.sim.liar.Adversary}, which sees the state of all agents, makes them send
 * datagrams of their own. They cannot sign in another agent's name.
 */
@NullMarked
package io.murmur.sim.liar;

import org.jspecify.annotations.NullMarked;
