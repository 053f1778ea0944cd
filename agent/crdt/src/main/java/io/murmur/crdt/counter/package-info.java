/** Counters: each writer keeps a share for each period, and old shares are folded into a base. */
@NullMarked
package io.murmur.crdt.counter;

import org.jspecify.annotations.NullMarked;
