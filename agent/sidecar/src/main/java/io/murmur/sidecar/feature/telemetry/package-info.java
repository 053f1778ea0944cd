/** Exports the agent's metrics, traces and logs to the configured endpoints. */
@NullMarked
package io.murmur.sidecar.feature.telemetry;

import org.jspecify.annotations.NullMarked;
