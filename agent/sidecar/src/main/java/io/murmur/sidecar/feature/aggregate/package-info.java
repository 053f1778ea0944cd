/** The API for aggregates, and for the values that this agent reports. */
@NullMarked
package io.murmur.sidecar.feature.aggregate;

import org.jspecify.annotations.NullMarked;
