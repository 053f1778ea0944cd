/** A live view of a run in the browser. */
@NullMarked
package io.murmur.sim.live;

import org.jspecify.annotations.NullMarked;
