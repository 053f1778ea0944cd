/** Hosts a user's program at every simulated agent: its class, voters, figures and failures. */
@NullMarked
package io.murmur.sim.program;

import org.jspecify.annotations.NullMarked;
