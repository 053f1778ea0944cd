package io.murmur.sim.signal;

/** How much telemetry a run produces. The engine counts operations in every mode. */
public enum TracingMode {
    /** No telemetry. */
    OFF,
    /** Metrics only. */
    COUNTED,
    /** Metrics, and spans for some operations. All of these spans are exported. */
    SAMPLED,
    /** Metrics, and a span for every operation. Spans are aggregated, and a bounded sample is exported. */
    ALL
}
