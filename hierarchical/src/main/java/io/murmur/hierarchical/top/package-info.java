/**
 * Keeps one leader at the top of the tree, and every agent aware of what the swarm has lost.
 * {@link io.murmur.hierarchical.top.TopProtocol} is the entry point.
 */
@NullMarked
package io.murmur.hierarchical.top;

import org.jspecify.annotations.NullMarked;
