/** The {@code murmur sim} command and its options. */
@NullMarked
package io.murmur.sim.cli;

import org.jspecify.annotations.NullMarked;
