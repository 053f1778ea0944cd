/**
 * Parameter sweeps. An {@link io.murmur.sim.sweep.Axis} lists the values of one option or key. A
 * {@link io.murmur.sim.sweep.Sweep} runs all combinations with several seeds in parallel, and a
 * {@link io.murmur.sim.sweep.SweepFile} stores the finished runs. A large sweep runs in
 * {@link io.murmur.sim.sweep.Part}s, whose files {@link io.murmur.sim.sweep.SweepMerge} combines.
 */
@NullMarked
package io.murmur.sim.sweep;

import org.jspecify.annotations.NullMarked;
