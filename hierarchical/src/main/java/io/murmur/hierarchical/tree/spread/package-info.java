/**
 * Multicast of updates along the tree. An update goes straight to nodes that know the top unit, and descends through
 * the directories in {@link io.murmur.hierarchical.tree.model.Job}s that any receiver can continue. Start with
 * {@link io.murmur.hierarchical.tree.spread.TreeDissemination}. {@link io.murmur.hierarchical.tree.spread.Multicast} runs the
 * jobs within a {@link io.murmur.hierarchical.tree.spread.Budget}, and {@link io.murmur.hierarchical.tree.spread.Announcements}
 * reach the members that it missed. {@link io.murmur.hierarchical.tree.spread.UpdateRate} decides when both batch, and
 * when writes are rejected.
 */
@NullMarked
package io.murmur.hierarchical.tree.spread;

import org.jspecify.annotations.NullMarked;
