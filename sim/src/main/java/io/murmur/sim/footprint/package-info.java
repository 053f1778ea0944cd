/** Measures what one agent costs: its entries, its heap and its idle traffic. */
@NullMarked
package io.murmur.sim.footprint;

import org.jspecify.annotations.NullMarked;
