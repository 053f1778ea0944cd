/** Tests of the engine's determinism, and of tree scenarios that drive a swarm directly. */
@NullMarked
package io.murmur.sim.engine;

import org.jspecify.annotations.NullMarked;
