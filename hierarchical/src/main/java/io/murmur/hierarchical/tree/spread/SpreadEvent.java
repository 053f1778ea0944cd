package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** An observable event of the multicast. */
public sealed interface SpreadEvent extends Event.Extended {
    /**
     * A job arrived.
     *
     * @param from the sender
     * @param level the level of the unit to cover
     * @param entries the number of entries to forward
     * @param entry one of them, a traced one if there is any; null if they were only offered
     */
    record JobReceived(
            long from, int level, int entries, @Nullable Entry entry) implements SpreadEvent {}

    /**
     * A job was dropped, because no attempt was acknowledged or the queue was full. Anti-entropy repairs the gap.
     *
     * @param to the intended recipient
     * @param entries the number of entries in the job
     * @param entry one of them, a traced one if there is any
     */
    record Abandoned(long to, int entries, Entry entry) implements SpreadEvent {}

    /**
     * A round of announcements was sent.
     *
     * @param entry the oldest entry, if other groups were offered any. The rounds of ordinary members would triple a trace
     */
    record Announced(int contacts, int entries, @Nullable Entry entry) implements SpreadEvent {}

    /** A malformed message was rejected. */
    record Rejected(long from) implements SpreadEvent {}
}
