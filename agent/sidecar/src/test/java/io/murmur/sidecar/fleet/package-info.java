/** Collector capacity tests, with synthetic agents that replay a real agent's metrics. */
@NullMarked
package io.murmur.sidecar.fleet;

import org.jspecify.annotations.NullMarked;
