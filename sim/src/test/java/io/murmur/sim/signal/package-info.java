/** Checks the simulator's telemetry against the registry. */
@NullMarked
package io.murmur.sim.signal;

import org.jspecify.annotations.NullMarked;
