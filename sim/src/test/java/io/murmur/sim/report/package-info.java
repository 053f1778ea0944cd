/** Tests of the simulator's output. */
@NullMarked
package io.murmur.sim.report;

import org.jspecify.annotations.NullMarked;
