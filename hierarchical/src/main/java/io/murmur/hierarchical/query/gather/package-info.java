/**
 * Gathers: one request down the tree, with the answers merged on the way up. {@link io.murmur.hierarchical.query.gather.Gather}
 * is the entry point. Each agent on the way runs a {@code Task} for its {@code Subtree} of the swarm, and delegates the
 * parts of it in {@code Call}s. Every result comes with its {@link io.murmur.hierarchical.query.gather.Coverage}.
 */
@NullMarked
package io.murmur.hierarchical.query.gather;

import org.jspecify.annotations.NullMarked;
