/**
 * Tests which alerts each failure raises, with real agents, a real Collector and a real Prometheus.
 * {@link io.murmur.sidecar.trouble.AlertMatrix} lists the cases, {@link io.murmur.sidecar.trouble.Row} describes one, and
 * {@link io.murmur.sidecar.trouble.RowRunner} runs it.
 */
@NullMarked
package io.murmur.sidecar.trouble;

import org.jspecify.annotations.NullMarked;
