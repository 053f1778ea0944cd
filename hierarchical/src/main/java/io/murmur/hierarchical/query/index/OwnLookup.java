package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.WorkSpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service that this agent looks up itself. It emits each answer that differs from the last. */
final class OwnLookup {
    private final String service;
    private final long startNanos;
    private final @Nullable WorkSpan span;
    private long expiryNanos;

    private @Nullable Listing last;
    private List<InstanceRow> rows = List.of();

    OwnLookup(String service, long nowNanos, @Nullable WorkSpan span) {
        this.span = span;
        this.service = service;
        this.startNanos = nowNanos;
    }

    String service() {
        return service;
    }

    void extend(long untilNanos) {
        expiryNanos = Math.max(expiryNanos, untilNanos);
    }

    long expiryNanos() {
        return expiryNanos;
    }

    boolean isAnswered() {
        return last != null;
    }

    /** Returns whether the service is known to have no instance. */
    boolean isEmpty() {
        return last != null && rows.isEmpty();
    }

    void answer(@Nullable Listing listing, AgentContext local) {
        if (listing == null || listing.equals(last)) {
            return;
        }
        if (last == null || !last.body().equals(listing.body())) {
            rows = Sample.instances(listing.body());
        }
        boolean first = last == null;
        last = listing;
        local.observe(new IndexEvent.Answered(
                service,
                new Lookup(rows, listing.status()),
                first,
                first ? local.nowNanos() - startNanos : 0,
                first ? WorkSpan.endIfAny(span, local.nowNanos()) : null));
    }
}
