/**
 * What a swarm would do, in the time of a clock. A {@link io.murmur.sim.forecast.SwarmSpec} describes the swarm, with the settings
 * of a real agent. A {@link io.murmur.sim.forecast.Forecaster} writes, kills and counts, and its
 * {@link io.murmur.sim.forecast.ForecastResult} say how long things took.
 */
@NullMarked
package io.murmur.sim.forecast;

import org.jspecify.annotations.NullMarked;
