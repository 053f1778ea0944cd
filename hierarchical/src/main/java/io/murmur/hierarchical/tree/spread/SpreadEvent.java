package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.host.Event;

/** An observable event of the multicast. */
public sealed interface SpreadEvent extends Event.Extended {
    /**
     * A job arrived.
     *
     * @param from the sender
     * @param level the level of the unit to cover
     * @param entries the number of entries to forward
     */
    record JobReceived(long from, int level, int entries) implements SpreadEvent {}

    /**
     * A job was dropped, because no attempt was acknowledged or the queue was full. Anti-entropy repairs the gap.
     *
     * @param to the intended recipient
     * @param entries the number of entries in the job
     */
    record Abandoned(long to, int entries) implements SpreadEvent {}

    /** A round of announcements was sent. */
    record Announced(int contacts, int entries) implements SpreadEvent {}

    /** A malformed message was rejected. */
    record Rejected(long from) implements SpreadEvent {}
}
