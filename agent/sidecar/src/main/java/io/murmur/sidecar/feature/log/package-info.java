/**
 * The log of a running agent. {@link io.murmur.sidecar.feature.log.SwarmLog} turns swarm events into lines,
 * {@link io.murmur.sidecar.feature.log.IsolationWatch} reports that an agent cannot find its swarm, and
 * {@link io.murmur.sidecar.feature.log.Console} rate-limits and prints all lines of the process.
 */
@NullMarked
package io.murmur.sidecar.feature.log;

import org.jspecify.annotations.NullMarked;
