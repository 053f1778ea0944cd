package io.murmur.hierarchical.query.index;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Traced;
import io.murmur.protocol.host.WorkSpan;
import org.jspecify.annotations.Nullable;

/** An observable event of the service index. */
public sealed interface IndexEvent extends Event.Extended {
    /**
     * A lookup of this agent has its first answer, or another one.
     *
     * @param waitedNanos the time that the first answer took; 0 for later ones
     */
    record Answered(
            String service,
            Lookup lookup,
            boolean first,
            long waitedNanos,
            @Nullable WorkSpan span) implements IndexEvent, Traced {}

    /**
     * A lookup of this agent has ended, and its last answer is not kept current.
     *
     * @param evicted whether it made room for another before its time
     */
    record Expired(String service, boolean evicted) implements IndexEvent {}

    /** This leader has ignored a subscription, because it has too many. */
    record Refused(long subscriber) implements IndexEvent {}
}
