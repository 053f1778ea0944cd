/**
 * The messages of this kernel, and the strict codecs that write and read them. Whatever the bytes are, reading them
 * ends with a message or with none, never with an exception, and every message has exactly one encoding.
 * {@link io.murmur.hierarchical.wire.Family} tells the three kinds apart:
 * {@link io.murmur.hierarchical.wire.ElectionMessage}, {@link io.murmur.hierarchical.wire.SpreadMessage} and
 * {@link io.murmur.hierarchical.wire.TreeMessage}. The layout is specified in {@code docs/internals/protocol/}.
 */
@NullMarked
package io.murmur.hierarchical.wire;

import org.jspecify.annotations.NullMarked;
