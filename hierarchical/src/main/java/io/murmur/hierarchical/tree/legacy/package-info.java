/**
 * Detection of legacy agents: those that look for tags and services under scope {@code swarm}.
 * {@link io.murmur.hierarchical.tree.legacy.LegacyDetector} finds agents of releases 0.1 and 0.2 among the neighbours in the
 * tree, and a {@link io.murmur.hierarchical.tree.legacy.Marker} makes the finding known to the whole swarm.
 */
@NullMarked
package io.murmur.hierarchical.tree.legacy;

import org.jspecify.annotations.NullMarked;
