/** What the engine needs to let agents vote. */
@NullMarked
package io.murmur.sim.voting;

import org.jspecify.annotations.NullMarked;
