/**
 * The wire format of datagrams. A datagram is a fixed header with the sender and its digests, followed by any number of
 * {@link io.murmur.protocol.wire.Message}s. {@link io.murmur.protocol.wire.DatagramWriter} writes directly into a
 * buffer of the host. {@link io.murmur.protocol.wire.DatagramReader} parses strictly: for any input it yields a
 * complete datagram or one {@link io.murmur.protocol.wire.Malformed} reason. It never throws, and its allocations are
 * proportional to the input size. {@code docs/internals/protocol/datagrams.md} is the specification.
 */
@NullMarked
package io.murmur.protocol.wire;

import org.jspecify.annotations.NullMarked;
