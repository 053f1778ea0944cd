/**
 * The discrete-event engine that hosts the simulated agents. Start with {@link io.murmur.sim.engine.Swarm}, which
 * divides them into {@link io.murmur.sim.engine.Shard}s of a few thousand. A {@link io.murmur.sim.engine.Timing}
 * schedules their datagrams and timers, and a {@link io.murmur.sim.engine.WorkerPool} processes the shards step by
 * step.
 *
 * <p>A shard holds its agents, and has three parts: the {@link io.murmur.sim.engine.EventLoop} gives them their inputs,
 * the {@link io.murmur.sim.engine.ShardHost} serves their calls, and the {@link io.murmur.sim.engine.ShardNetwork}
 * carries their datagrams.
 *
 * <p><b>Optional models.</b> A model that is off is never null: it does nothing, and takes no memory for each agent.
 * Where it is an interface, the engine has two implementations, so that the JIT can inline the calls.
 * <table>
 * <caption>The models</caption>
 * <tr><th>what is modelled<th>by<th>while it is off
 * <tr><td>limited CPU<td>{@code Machines}<td>there are none, and inputs take no time
 * <tr><td>pauses<td>{@code PausedAgents}<td>it is empty
 * <tr><td>wrong clocks<td>{@code Clocks}<td>datagrams have no timestamp
 * <tr><td>Byzantine agents<td>{@code Interceptors}<td>it is empty
 * <tr><td>NAT and relays<td>{@code PathRouting}<td>{@code DirectRouting} takes its place
 * <tr><td>key rotation<td>{@code KeyRings}<td>all agents share a key
 * <tr><td>pair keys<td>{@code PairKeys}, {@code KeyExchange}<td>no agent lacks a key
 * <tr><td>limited bandwidth<td>{@code Uplinks}<td>no packet waits
 * <tr><td>programs<td>{@code ShardPrograms}<td>{@code ProgramHooks.NONE} takes its place
 * </table>
 *
 * <p>Results do not depend on the number of threads or the shard size, for three reasons: an agent's inputs are sorted
 * by time, sender and sequence number before delivery, every random number belongs to one agent, and shards exchange
 * datagrams only at barriers.
 */
@NullMarked
package io.murmur.sim.engine;

import org.jspecify.annotations.NullMarked;
