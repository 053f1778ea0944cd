/**
 * Scenarios: the swarm, network, workload, faults and expectations of a run, and their YAML format.
 *
 * <p>Start with {@link io.murmur.sim.scenario.Scenario}. {@code ScenarioKeys}, {@code NetworkKeys}, {@code FaultKeys}
 * and {@code ExpectationKeys} declare the format. Each {@code Key} reads, writes and documents itself.
 */
@NullMarked
package io.murmur.sim.scenario;

import org.jspecify.annotations.NullMarked;
