package io.murmur.protocol.handover;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import java.util.List;

/**
 * A leaving agent's handover has ended.
 *
 * @param atRisk the entries that no peer has confirmed, or whose large value no peer has confirmed
 * @param peersRemain whether a peer that is not leaving should have taken any of them. Otherwise they end with their
 *     swarm or group
 */
public record HandedOver(List<Entry> atRisk, boolean peersRemain) implements Event.Extended {
    public HandedOver {
        atRisk = List.copyOf(atRisk);
    }
}
