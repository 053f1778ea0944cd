/** Samples the load of machines with limited CPU over time. */
@NullMarked
package io.murmur.sim.load;

import org.jspecify.annotations.NullMarked;
