package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Slice;
import java.util.ArrayList;
import java.util.List;

/** One round of heartbeats: its start time, its lease, its configuration and the slice assigned to each relay. */
final class HeartbeatRound {
    final int count;
    final long sentNanos;
    final long leaseNanos;
    final Configuration configuration;
    private final List<Assignment> relays = new ArrayList<>();

    private record Assignment(long relay, Slice slice) {}

    HeartbeatRound(int count, long sentNanos, long leaseNanos, Configuration configuration) {
        this.leaseNanos = leaseNanos;
        this.count = count;
        this.sentNanos = sentNanos;
        this.configuration = configuration;
    }

    void assign(long relay, Slice slice) {
        relays.add(new Assignment(relay, slice));
    }

    /** Returns whether a relay acknowledges only for itself and its assigned slice. */
    boolean isAssigned(long relay, ElectionMessage.HeartbeatAcks acks) {
        Slice slice = sliceOf(relay);
        int own = configuration.members().indexOf(relay);
        for (ElectionMessage.Ack ack : acks.acks()) {
            if (!slice.contains(ack.index()) && ack.index() != own) {
                return false;
            }
        }
        return !slice.isEmpty() && acks.number() == configuration.stamp().number();
    }

    private Slice sliceOf(long relay) {
        for (Assignment assignment : relays.reversed()) {
            if (assignment.relay == relay) {
                return assignment.slice;
            }
        }
        return Slice.NONE;
    }
}
