/**
 * Lets simulated agents share equal entries, states, members and rosters, so that a million of them fit in one heap.
 * Sharing never affects a run's result. Start with {@link io.murmur.sim.interning.SharedTools}.
 */
@NullMarked
package io.murmur.sim.interning;

import org.jspecify.annotations.NullMarked;
