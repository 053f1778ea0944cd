/**
 * The spans that an agent keeps in memory, so that a trace can be fetched without a backend. Start with
 * {@link io.murmur.telemetry.recent.SpanBuffer}.
 */
@NullMarked
package io.murmur.telemetry.recent;

import org.jspecify.annotations.NullMarked;
