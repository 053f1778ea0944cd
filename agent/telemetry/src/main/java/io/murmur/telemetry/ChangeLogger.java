package io.murmur.telemetry;

import io.murmur.protocol.host.Event;
import io.murmur.telemetry.vocabulary.Change;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;

/** Emits a log record for every {@link Change} that has an event in the registry. */
final class ChangeLogger {
    private final Logger logger;
    private volatile long shiftNanos;

    ChangeLogger(Logger logger) {
        this.logger = logger;
    }

    void shift(long nanos) {
        shiftNanos = nanos;
    }

    /** Emits in {@code context}, which links the log record to the change's span if that was sampled. */
    void emit(long nowNanos, Event event, Context context) {
        Change change = Change.of(event);
        if (change == null || change.event() == null) {
            return;
        }
        change.event()
                .builder(logger)
                .setTimestamp(nowNanos + shiftNanos, TimeUnit.NANOSECONDS)
                .setSeverity(Severity.INFO)
                .setContext(context)
                .setAllAttributes(change.attributes())
                .emit();
    }
}
