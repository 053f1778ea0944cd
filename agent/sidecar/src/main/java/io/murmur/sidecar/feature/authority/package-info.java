/** Replaces the swarm's authority while the agents run. */
@NullMarked
package io.murmur.sidecar.feature.authority;

import org.jspecify.annotations.NullMarked;
