/** Pair keys, which prove the sender of a datagram, and the greetings that establish them. */
@NullMarked
package io.murmur.sidecar.trust.pair;

import org.jspecify.annotations.NullMarked;
