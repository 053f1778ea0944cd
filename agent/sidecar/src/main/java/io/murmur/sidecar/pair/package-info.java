/** Pair keys, which prove the sender of a datagram, and the greetings that establish them. */
@NullMarked
package io.murmur.sidecar.pair;

import org.jspecify.annotations.NullMarked;
