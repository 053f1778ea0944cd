/** Deterministic pseudo-random bits. */
@NullMarked
package io.murmur.protocol.random;

import org.jspecify.annotations.NullMarked;
