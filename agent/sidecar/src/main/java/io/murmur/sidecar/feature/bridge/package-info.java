/**
 * Tags, services, load and keys in a tree that still has flat agents, or agents of release 0.1 or 0.2. Those publish and
 * look for facts under scope {@code swarm}, at a cost that grows with the swarm. {@link
 * io.murmur.sidecar.feature.bridge.SwarmCopies} writes such copies while they are needed, and {@link
 * io.murmur.sidecar.feature.bridge.RemoteAgents} decides whose copies count. Only the assembly of features uses this package.
 */
@NullMarked
package io.murmur.sidecar.feature.bridge;

import org.jspecify.annotations.NullMarked;
