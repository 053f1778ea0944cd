/**
 * Checks emitted signals against their declarations. Findings and their IDs are those of OpenTelemetry Weaver's
 * live-check. Unlike Weaver, it also checks spans.
 *
 * <p>A {@link io.murmur.schema.check.Sample} is an emitted signal, from an in-process SDK
 * ({@link io.murmur.schema.check.SdkSamples}) or from OTLP. {@link io.murmur.schema.check.SampleChecker} checks it
 * against a {@link io.murmur.schema.Schema} and returns a {@link io.murmur.schema.check.SampleVerdict}.
 * {@link io.murmur.schema.check.Statistics} and {@link io.murmur.schema.check.Coverage} aggregate the results.
 */
@NullMarked
package io.murmur.schema.check;

import org.jspecify.annotations.NullMarked;
