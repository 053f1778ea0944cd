package io.murmur.sim.signal;

import io.opentelemetry.api.trace.SpanKind;

/**
 * Rate, errors and duration (RED) of all spans with one name and kind.
 *
 * @param count the number of ended spans; divide by simulated time for the rate
 * @param errors the number of failed spans
 * @param p50Nanos the median duration in simulated time, to two significant digits
 * @param p99Nanos the 99th percentile, likewise
 * @param maxNanos the maximum, likewise
 */
public record SpanStatistics(
        String name, SpanKind kind, long count, long errors, long p50Nanos, long p99Nanos, long maxNanos) {}
