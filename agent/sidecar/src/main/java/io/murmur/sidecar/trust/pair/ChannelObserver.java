package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.host.Event;
import io.murmur.sidecar.trust.security.OpenResult;
import java.net.InetSocketAddress;

/** Receives the events and the traffic of an agent's gossip port, on its event loop. */
public interface ChannelObserver {
    /** Called for every event of the kernel, and for every refusal. */
    default void event(Event event) {}

    /** Called for every datagram that arrives; {@code bytes} is the size of its UDP payload. */
    default void received(OpenResult result, int bytes) {}

    /** Called when a datagram cannot be decrypted. The source address may be spoofed. */
    default void openFailed(OpenResult result, InetSocketAddress from) {}

    /** Called for every datagram sent; {@code bytes} is the size of its UDP payload. */
    default void sent(int bytes) {}

    /** Called when an outgoing datagram is dropped because the send queue is full. */
    default void sendDropped(int bytes) {}
}
