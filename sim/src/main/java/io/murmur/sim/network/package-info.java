/**
 * The simulated network. {@link io.murmur.sim.network.NetworkConditions} decides which datagrams are dropped,
 * duplicated, reordered or cut off by a partition, and a {@link io.murmur.sim.network.Latency} how long they take.
 */
@NullMarked
package io.murmur.sim.network;

import org.jspecify.annotations.NullMarked;
