/**
 * One simulation run: workload, fault injection, expectations and result. Start with
 * {@link io.murmur.sim.run.Simulation}, which runs a {@link io.murmur.sim.scenario.Scenario} on a swarm.
 * {@link io.murmur.sim.run.WorkloadDriver} applies the workload, {@link io.murmur.sim.run.FaultInjector} injects the faults,
 * {@link io.murmur.sim.run.ExpectationChecks} evaluates the expectations, and a {@link io.murmur.sim.run.Result}
 * reports the outcome.
 */
@NullMarked
package io.murmur.sim.run;

import org.jspecify.annotations.NullMarked;
