/** Serves recent spans, collects a trace from the agents that keep them, and lays it out. */
@NullMarked
package io.murmur.sidecar.feature.trace;

import org.jspecify.annotations.NullMarked;
