package io.murmur.protocol.handover;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import java.util.List;

/**
 * A leaving agent's handover has ended.
 *
 * @param atRisk the entries that no peer has confirmed, or whose large value no peer has confirmed
 */
public record HandedOver(List<Entry> atRisk, Obstacle obstacle) implements Event.Extended {
    public static final HandedOver COMPLETE = new HandedOver(List.of(), Obstacle.NONE);

    /** Why entries are at risk. */
    public enum Obstacle {
        /** None is, or no peer remains to take them: they end with their swarm or group. */
        NONE,
        /** The peers left at the same time, before they had this agent's last writes. */
        PEERS_LEFT,
        UNREACHABLE,
        /** A peer had no room, or could not save. */
        FULL,
        /** A peer was still responding. */
        DEADLINE
    }

    public HandedOver {
        atRisk = List.copyOf(atRisk);
    }

    /** Returns whether a peer should have had any of the entries at risk. */
    public boolean failed() {
        return obstacle != Obstacle.NONE;
    }
}
