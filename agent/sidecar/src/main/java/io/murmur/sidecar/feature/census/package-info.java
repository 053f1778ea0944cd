/** The HTTP API, the log lines and the health of censuses. */
@NullMarked
package io.murmur.sidecar.feature.census;

import org.jspecify.annotations.NullMarked;
