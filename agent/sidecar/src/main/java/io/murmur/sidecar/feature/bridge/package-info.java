/**
 * Tags, services, load and keys in a tree that still has flat agents. Those publish and read them only under scope
 * {@code swarm}.
 */
@NullMarked
package io.murmur.sidecar.feature.bridge;

import org.jspecify.annotations.NullMarked;
