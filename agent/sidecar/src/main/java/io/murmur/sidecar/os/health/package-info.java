/**
 * The health problems (troubles) of a running agent. {@link io.murmur.sidecar.os.health.Troubles} is their single source
 * for the health API, the log and the metrics.
 */
@NullMarked
package io.murmur.sidecar.os.health;

import org.jspecify.annotations.NullMarked;
