/**
 * UDP sockets, timers and clocks. {@link io.murmur.sidecar.os.transport.DatagramPort} is a socket on an event loop,
 * {@link io.murmur.sidecar.os.transport.LoopTimers} runs timers on the same loop, and
 * {@link io.murmur.sidecar.os.transport.WallClock} provides monotonic time. Nothing here parses a datagram.
 */
@NullMarked
package io.murmur.sidecar.os.transport;

import org.jspecify.annotations.NullMarked;
