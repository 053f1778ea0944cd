package io.murmur.client.event;

import io.murmur.client.common.Value;
import java.time.Instant;

/** What a watch of events delivers. */
public sealed interface Delivery {
    /**
     * An event has arrived.
     *
     * @param name its name
     * @param payload its payload
     * @param sender the id of the agent that sent it
     * @param sent when it was sent, by the sender's clock
     */
    record Event(String name, Value payload, String sender, Instant sent) implements Delivery {}

    /** Events may have been missed, because the agent restarted or no longer retains them. */
    record Gap() implements Delivery {}
}
