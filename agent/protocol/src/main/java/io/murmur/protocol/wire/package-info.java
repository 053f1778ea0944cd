/**
 * The datagrams, byte for byte. A datagram has a fixed header, with the sender and a few digests of what it holds, and
 * then any number of {@link io.murmur.protocol.wire.Message}s. {@link io.murmur.protocol.wire.DatagramWriter} writes
 * one straight into a buffer of the host. {@link io.murmur.protocol.wire.DatagramReader} reads one strictly: for any
 * bytes it returns a whole datagram or one {@link io.murmur.protocol.wire.Malformed} reason. It throws nothing, and
 * allocates no more than the datagram's own size. The layout is specified in {@code docs/internals/protocol/datagrams.md}.
 */
@NullMarked
package io.murmur.protocol.wire;

import org.jspecify.annotations.NullMarked;
