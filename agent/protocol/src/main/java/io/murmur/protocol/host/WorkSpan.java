package io.murmur.protocol.host;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.CreationContext;
import org.jspecify.annotations.Nullable;

/**
 * The span of work that may take several inputs. Its id is fixed at the start, because other agents refer to it before
 * it is recorded.
 *
 * @param context its trace and its own id
 * @param parent the id of its parent, or 0 if it starts the trace
 * @param durationNanos 0 until it has ended
 */
public record WorkSpan(CreationContext context, long parent, long startNanos, long durationNanos) {
    /**
     * Starts a child of a span.
     *
     * @param subject distinguishes it from children that start at the same time
     */
    public static WorkSpan under(CreationContext parent, long subject, long nowNanos) {
        long id = SplitMix64.mix(parent.span(), subject, nowNanos) | 1;
        return new WorkSpan(parent.withSpan(id), parent.span(), nowNanos, 0);
    }

    /** Returns the ended span, or null for none. */
    public static @Nullable WorkSpan endIfAny(@Nullable WorkSpan span, long nowNanos) {
        return span == null ? null : span.end(nowNanos);
    }

    public WorkSpan end(long nowNanos) {
        return new WorkSpan(context, parent, startNanos, nowNanos - startNanos);
    }
}
