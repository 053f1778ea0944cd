/**
 * Scenarios: the swarm, network, workload, faults and expectations of a run, and their YAML format.
 *
 * <p>Start with {@link io.murmur.sim.scenario.Scenario}. The annotations on its components declare the format,
 * which {@code ScenarioBinder} reads, {@code ScenarioWriter} writes and {@code KeyHelp} documents.
 */
@NullMarked
package io.murmur.sim.scenario;

import org.jspecify.annotations.NullMarked;
