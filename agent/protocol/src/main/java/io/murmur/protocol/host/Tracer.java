package io.murmur.protocol.host;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import org.jspecify.annotations.Nullable;

/**
 * The host's decisions on what is traced. The kernel only passes contexts on, and reports each {@link WorkSpan} with
 * the event that ends it. A method returns null for work that is not traced.
 */
public interface Tracer {
    /** Traces nothing. */
    Tracer NONE = new Tracer() {};

    /** Returns the context to send with the entry whose write or application has just been reported. */
    default @Nullable CreationContext entryContext() {
        return null;
    }

    /** Returns whether the host keeps a span of a trace. */
    default boolean hasSpans(long traceHigh, long traceLow) {
        return false;
    }

    /** Returns whether the current input is a command of a traced caller. */
    default boolean hasCaller() {
        return false;
    }

    /**
     * Starts a span in the caller's trace. Without a caller, it may start a trace.
     *
     * @param subject distinguishes an agent's simultaneous spans
     */
    default @Nullable WorkSpan start(long agent, long nowNanos, long subject) {
        return null;
    }

    /** Starts a span in the caller's trace, or else in that of an entry. */
    default @Nullable WorkSpan start(long agent, long nowNanos, Entry entry) {
        return null;
    }

    /** Starts a span for the traced request of a peer. */
    default @Nullable WorkSpan follow(long agent, long nowNanos, CreationContext request) {
        return null;
    }
}
