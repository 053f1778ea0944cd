/** The roll, keys and disks of simulated agents in a census. */
@NullMarked
package io.murmur.sim.census;

import org.jspecify.annotations.NullMarked;
