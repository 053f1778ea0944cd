/**
 * Turns what the kernels observe into OpenTelemetry signals. The code is the same for both hosts.
 *
 * <p>{@link io.murmur.telemetry.metric.Tally} counts every event in a plain array, and {@link io.murmur.telemetry.metric.Counters}
 * lets OpenTelemetry read it at each collection. A simulator of a million agents needs no more.
 * {@link io.murmur.telemetry.Telemetry} does more for one event. It counts it, measures what has a duration
 * ({@link io.murmur.telemetry.metric.Distributions}), records a span if the {@link io.murmur.telemetry.trace.SpanPolicy} picks it,
 * and reports changes as log events. {@link io.murmur.telemetry.trace.Operation} gives each event a trace id and a span id
 * before that decision. {@link io.murmur.telemetry.trace.FollowSettings} limit the traces of others that are continued.
 * {@link io.murmur.telemetry.RequestSignals} watches an agent's API. {@link io.murmur.telemetry.export.Pipeline} is the SDK of
 * a real agent, with its exporters.
 */
@NullMarked
package io.murmur.telemetry;

import org.jspecify.annotations.NullMarked;
