/**
 * The messages of the hierarchical kernel and their strict codecs. Decoding never throws, whatever the input, and every
 * message has exactly one encoding. {@link io.murmur.protocol.wire.Family} distinguishes
 * {@link io.murmur.hierarchical.tree.wire.ElectionMessage}, {@link io.murmur.hierarchical.tree.wire.SpreadMessage} and
 * {@link io.murmur.hierarchical.tree.wire.TreeMessage}. The wire format is specified in {@code docs/internals/protocol/}.
 */
@NullMarked
package io.murmur.hierarchical.tree.wire;

import org.jspecify.annotations.NullMarked;
