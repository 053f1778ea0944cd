/** Spans, their ids, and sampling. */
@NullMarked
package io.murmur.telemetry.trace;

import org.jspecify.annotations.NullMarked;
