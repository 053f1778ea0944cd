/**
 * Turns kernel events into OpenTelemetry signals, for both the agent and the simulator.
 *
 * <p>Start with {@link io.murmur.telemetry.Telemetry}, which handles one event at a time:
 * <ul>
 * <li>{@link io.murmur.telemetry.metric.EventCounts} counts it in a plain array, which
 *     {@link io.murmur.telemetry.metric.Counters} reads at each collection. This is cheap enough for a million
 *     simulated agents.
 * <li>{@link io.murmur.telemetry.metric.Distributions} records its duration.
 * <li>{@link io.murmur.telemetry.trace.Operation} derives its trace id and span id, and
 *     {@link io.murmur.telemetry.trace.SpanPolicy} samples by trace id.
 *     {@link io.murmur.telemetry.trace.FollowSettings} limits traces that started elsewhere.
 * <li>A state change is also emitted as a log event.
 * </ul>
 *
 * <p>{@link io.murmur.telemetry.RequestSignals} instruments the API, and {@link io.murmur.telemetry.export.Pipeline}
 * sets up the SDK and its exporters.
 */
@NullMarked
package io.murmur.telemetry;

import org.jspecify.annotations.NullMarked;
