/**
 * The hierarchical kernel. Agents form groups, the groups form a tree, and updates and questions travel along it. Like
 * the gossip kernel, it owns no thread, clock or socket.
 *
 * <p>{@code tree} maintains the tree, {@code query} uses it, and {@code agent} dispatches an agent's inputs to both.
 */
@NullMarked
package io.murmur.hierarchical;

import org.jspecify.annotations.NullMarked;
