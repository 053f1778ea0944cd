/** A workload of counters, sets, maps, maxima and minima, and the model that judges their values. */
@NullMarked
package io.murmur.sim.merging;

import org.jspecify.annotations.NullMarked;
