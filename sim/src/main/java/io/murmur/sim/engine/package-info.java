/**
 * The discrete-event engine that hosts the simulated agents. Start with {@link io.murmur.sim.engine.Swarm}, which
 * divides them into {@link io.murmur.sim.engine.Shard}s of a few thousand. A {@link io.murmur.sim.engine.Timing}
 * schedules their datagrams and timers, and a {@link io.murmur.sim.engine.WorkerPool} processes the shards step by
 * step.
 *
 * <p>Results do not depend on the number of threads or the shard size, for three reasons: an agent's inputs are sorted
 * by time, sender and sequence number before delivery, every random number belongs to one agent, and shards exchange
 * datagrams only at barriers.
 */
@NullMarked
package io.murmur.sim.engine;

import org.jspecify.annotations.NullMarked;
