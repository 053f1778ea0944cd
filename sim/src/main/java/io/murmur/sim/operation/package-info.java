/** Starts gathers, lookups and changes of facts at simulated agents, and judges their answers against the truth. */
@NullMarked
package io.murmur.sim.operation;

import org.jspecify.annotations.NullMarked;
