/** Counters, histograms and gauges. */
@NullMarked
package io.murmur.telemetry.metric;

import org.jspecify.annotations.NullMarked;
