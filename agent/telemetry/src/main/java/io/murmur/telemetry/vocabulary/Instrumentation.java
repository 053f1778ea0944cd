package io.murmur.telemetry.vocabulary;

import io.murmur.schema.MurmurSchema;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Tracer;

/** Creates meters and tracers with Murmur's instrumentation scope and schema URL. */
public final class Instrumentation {
    private Instrumentation() {}

    public static Meter meter(OpenTelemetry openTelemetry) {
        return openTelemetry
                .meterBuilder(Build.SCOPE)
                .setSchemaUrl(MurmurSchema.URL)
                .build();
    }

    public static Tracer tracer(OpenTelemetry openTelemetry) {
        return openTelemetry
                .tracerBuilder(Build.SCOPE)
                .setSchemaUrl(MurmurSchema.URL)
                .build();
    }
}
