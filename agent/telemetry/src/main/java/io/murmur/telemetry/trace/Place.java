package io.murmur.telemetry.trace;

import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.wire.CreationContext;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import org.jspecify.annotations.Nullable;

/**
 * Where a span belongs.
 *
 * @param traceLow the lower half of its trace's id
 * @param parent null for the first span of a trace with derived ids
 * @param durationNanos 0 unless the work began in an earlier input
 */
record Place(long traceLow, long id, @Nullable SpanContext parent, long durationNanos) {
    static Place root(long traceLow) {
        return new Place(traceLow, Operation.root(traceLow), null, 0);
    }

    /** @param subject distinguishes an agent's simultaneous children of one span */
    static Place under(SpanContext parent, long agent, long nowNanos, long subject) {
        long traceLow = TraceAdmission.traceLow(parent);
        return new Place(traceLow, Operation.child(traceLow, agent, nowNanos, subject), parent, 0);
    }

    static Place of(WorkSpan span) {
        CreationContext own = span.context();
        SpanContext parent = span.parent() == 0 ? null : remote(own.withSpan(span.parent()));
        return new Place(own.traceLow(), own.span(), parent, span.durationNanos());
    }

    /** Returns the context of the first span of a trace with derived ids. */
    static CreationContext origin(long traceLow) {
        return new CreationContext(
                Operation.traceHigh(traceLow), traceLow, Operation.root(traceLow), CreationContext.SAMPLED, 1);
    }

    static SpanContext remote(CreationContext context) {
        return SpanContext.createFromRemoteParent(
                TraceId.fromLongs(context.traceHigh(), context.traceLow()),
                SpanId.fromLong(context.span()),
                TraceFlags.fromByte((byte) context.flags()),
                TraceState.getDefault());
    }

    SpanContext ids() {
        return parent == null ? remote(origin(traceLow).withSpan(id)) : TraceIds.child(parent, id);
    }

    Place lasting(long nanos) {
        return new Place(traceLow, id, parent, nanos);
    }
}
