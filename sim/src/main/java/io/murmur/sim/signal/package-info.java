/**
 * OpenTelemetry metrics and traces of a simulated swarm. The signals, and the code that produces them, are those of a
 * real agent.
 */
@NullMarked
package io.murmur.sim.signal;

import org.jspecify.annotations.NullMarked;
