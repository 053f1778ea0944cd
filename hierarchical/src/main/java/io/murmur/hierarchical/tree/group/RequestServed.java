package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Traced;
import io.murmur.protocol.host.WorkSpan;
import org.jspecify.annotations.Nullable;

/** This agent has received a traced request that takes one input. */
public record RequestServed(Kind kind, long from, WorkSpan span) implements Event.Extended, Traced {
    /** What was requested. */
    public enum Kind {
        COUNT,
        LOOKUP
    }

    /** Reports a request if it is traced, and returns its span. */
    public static @Nullable WorkSpan report(AgentContext local, Kind kind, long from, @Nullable RequestTrace trace) {
        WorkSpan span = trace == null ? null : local.tracer().follow(local.id(), local.nowNanos(), trace.context());
        if (span != null) {
            local.observe(new RequestServed(kind, from, span));
        }
        return span;
    }
}
