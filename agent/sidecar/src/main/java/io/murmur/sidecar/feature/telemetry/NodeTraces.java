package io.murmur.sidecar.feature.telemetry;

import io.murmur.protocol.host.Tracer;
import io.murmur.sidecar.host.node.Traces;
import io.murmur.telemetry.trace.Caller;
import io.murmur.telemetry.trace.Spans;
import io.opentelemetry.context.Context;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Carries OpenTelemetry's context from the thread of a request to the event loop. */
record NodeTraces(Spans spans) implements Traces {
    @Override
    public Tracer tracer() {
        return spans;
    }

    @Override
    public <A, B, T extends @Nullable Object> BiFunction<A, B, T> bind(BiFunction<A, B, T> command) {
        return Caller.span() == null ? command : Context.current().wrapFunction(command);
    }

    @Override
    public Runnable bind(Runnable task) {
        return Caller.span() == null ? task : Context.current().wrap(task);
    }

    @Override
    public void inputStarted() {
        spans.inputStarted();
    }

    @Override
    public void inputEnded() {
        spans.inputEnded();
    }
}
