/**
 * Forecasts of a real swarm's timing and traffic. A {@link io.murmur.sim.forecast.SwarmSpec} describes the swarm, using
 * a real agent's settings. A {@link io.murmur.sim.forecast.Forecaster} writes entries, crashes agents and returns the
 * measurements as a {@link io.murmur.sim.forecast.ForecastResult}.
 */
@NullMarked
package io.murmur.sim.forecast;

import org.jspecify.annotations.NullMarked;
