/** Tests of Byzantine members. */
@NullMarked
package io.murmur.sim.liar;

import org.jspecify.annotations.NullMarked;
