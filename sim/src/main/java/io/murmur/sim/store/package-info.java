/** What simulated agents persist. */
@NullMarked
package io.murmur.sim.store;

import org.jspecify.annotations.NullMarked;
