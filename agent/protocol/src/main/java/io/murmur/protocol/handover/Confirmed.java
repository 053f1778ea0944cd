package io.murmur.protocol.handover;

import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.host.Event;

/**
 * The wait for saved copies of a write has ended. The write stays in effect, whatever the result.
 *
 * @param number that of the host's request
 * @param copies the number of agents that have saved it, up to the number wanted
 * @param obstacle why they are too few, or {@link Obstacle#NONE}
 */
public record Confirmed(long number, int copies, Obstacle obstacle) implements Event.Extended {}
