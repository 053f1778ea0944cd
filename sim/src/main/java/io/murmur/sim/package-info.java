/**
 * The simulator's entry point. The simulator runs the production kernels on a virtual network with a virtual clock,
 * injects faults and checks invariants.
 */
@NullMarked
package io.murmur.sim;

import org.jspecify.annotations.NullMarked;
