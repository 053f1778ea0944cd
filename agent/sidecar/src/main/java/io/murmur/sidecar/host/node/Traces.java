package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Tracer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Connects a node's inputs to its telemetry. */
public interface Traces {
    /** Traces nothing, and loads no class of OpenTelemetry. */
    Traces NONE = new Traces() {};

    /** Returns the kernel's tracer. */
    default Tracer tracer() {
        return Tracer.NONE;
    }

    /** Returns a command that runs in the current thread's trace, on whichever thread. It is the same if there is none. */
    default <A, B, T extends @Nullable Object> BiFunction<A, B, T> bind(BiFunction<A, B, T> command) {
        return command;
    }

    /** Binds a task like a command. */
    default Runnable bind(Runnable task) {
        return task;
    }

    /** Called on the event loop before each input. */
    default void inputStarted() {}

    default void inputEnded() {}
}
