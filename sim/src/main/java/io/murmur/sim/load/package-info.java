/** Machines with limited CPU: their description, and their load over time. */
@NullMarked
package io.murmur.sim.load;

import org.jspecify.annotations.NullMarked;
