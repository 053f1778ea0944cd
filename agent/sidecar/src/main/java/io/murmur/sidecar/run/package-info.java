/**
 * Assembly and startup of an agent. {@link io.murmur.sidecar.run.Sidecar} is one agent with its store, API and
 * telemetry.
 */
@NullMarked
package io.murmur.sidecar.run;

import org.jspecify.annotations.NullMarked;
