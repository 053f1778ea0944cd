/**
 * Splitting and merging groups and trees. {@link io.murmur.hierarchical.tree.reshape.LeaderDuties} decides when to split a
 * large group or merge a small one. {@link io.murmur.hierarchical.tree.reshape.ReshapeOrders} executes and forwards those
 * orders. {@link io.murmur.hierarchical.tree.reshape.TreeMerge} unites trees that formed separately or were partitioned.
 */
@NullMarked
package io.murmur.hierarchical.tree.reshape;

import org.jspecify.annotations.NullMarked;
