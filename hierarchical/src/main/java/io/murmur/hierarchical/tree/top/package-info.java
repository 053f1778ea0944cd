/**
 * Keeps one leader at the top of the tree, and every agent aware of what the swarm has lost.
 * {@link io.murmur.hierarchical.tree.top.TopProtocol} is the entry point.
 */
@NullMarked
package io.murmur.hierarchical.tree.top;

import org.jspecify.annotations.NullMarked;
