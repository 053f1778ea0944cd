/**
 * The messages of the hierarchical kernel and their strict codecs. Decoding never throws, whatever the input, and every
 * message has exactly one encoding. {@link io.murmur.hierarchical.wire.Family} distinguishes
 * {@link io.murmur.hierarchical.wire.ElectionMessage}, {@link io.murmur.hierarchical.wire.SpreadMessage} and
 * {@link io.murmur.hierarchical.wire.TreeMessage}. The wire format is specified in {@code docs/internals/protocol/}.
 */
@NullMarked
package io.murmur.hierarchical.wire;

import org.jspecify.annotations.NullMarked;
