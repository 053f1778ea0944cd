/** Application events, queries, and the handlers that run commands for them. */
@NullMarked
package io.murmur.sidecar.feature.event;

import org.jspecify.annotations.NullMarked;
