/** Tests that each checker accepts valid states and reports invalid ones. */
@NullMarked
package io.murmur.sim.check;

import org.jspecify.annotations.NullMarked;
