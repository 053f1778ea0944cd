/**
 * The switch of a running flat swarm to a tree. While flat agents remain, each agent of the tree is also a member of
 * the flat swarm ({@link io.murmur.hierarchical.tree.bridge.FlatMembership}), and exchanges swarm-scoped entries with it over
 * long links ({@link io.murmur.hierarchical.tree.bridge.FlatBridge}).
 */
@NullMarked
package io.murmur.hierarchical.tree.bridge;

import org.jspecify.annotations.NullMarked;
