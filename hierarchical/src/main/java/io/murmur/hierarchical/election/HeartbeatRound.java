package io.murmur.hierarchical.election;

import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.Slice;
import java.util.LinkedHashMap;
import java.util.Map;

/** One round of heartbeats: its start time, its configuration and the slice assigned to each relay. */
final class HeartbeatRound {
    final int count;
    final long sentNanos;
    final Configuration configuration;
    private final Map<Long, Slice> relays = new LinkedHashMap<>();

    HeartbeatRound(int count, long sentNanos, Configuration configuration) {
        this.count = count;
        this.sentNanos = sentNanos;
        this.configuration = configuration;
    }

    void assign(long relay, Slice slice) {
        relays.put(relay, slice);
    }

    /** Returns whether a relay acknowledges only for itself and its assigned slice. */
    boolean isAssigned(long relay, ElectionMessage.HeartbeatAcks acks) {
        Slice slice = relays.get(relay);
        return slice != null
                && acks.number() == configuration.stamp().number()
                && acks.acks().stream().allMatch(ack -> slice.contains(ack.index()) || isIndexOf(relay, ack.index()));
    }

    private boolean isIndexOf(long member, int index) {
        return configuration.members().indexOf(member) == index;
    }
}
