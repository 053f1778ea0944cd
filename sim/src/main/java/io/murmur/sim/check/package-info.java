/**
 * One checker for each invariant. A checker examines the swarm through an {@link io.murmur.sim.check.ObservedSwarm}
 * after every round, and knows nothing of the kernel's internals. Tests give each checker a faulty view
 * to show that it reports the violation.
 */
@NullMarked
package io.murmur.sim.check;

import org.jspecify.annotations.NullMarked;
