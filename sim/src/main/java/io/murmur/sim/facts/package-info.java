/** The tags, services and keys that simulated agents publish in their groups. */
@NullMarked
package io.murmur.sim.facts;

import org.jspecify.annotations.NullMarked;
