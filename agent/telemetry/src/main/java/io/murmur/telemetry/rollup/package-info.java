/**
 * Translates between the SDK's metrics and the figures that the tree adds up. Start with
 * {@link io.murmur.telemetry.rollup.RolledUpMetrics}.
 */
@NullMarked
package io.murmur.telemetry.rollup;

import org.jspecify.annotations.NullMarked;
