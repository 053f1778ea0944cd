/**
 * Benchmarks of real agents on loopback, with the LAN defaults. {@link io.murmur.sidecar.bench.Measure} is the entry
 * point.
 */
@NullMarked
package io.murmur.sidecar.bench;

import org.jspecify.annotations.NullMarked;
