/**
 * The tree of groups as immutable values. A {@link io.murmur.hierarchical.tree.Descriptor} describes one group, a
 * {@link io.murmur.hierarchical.tree.Directory} lists the groups of one unit, and a
 * {@link io.murmur.hierarchical.tree.KnownTree} is one agent's view of the tree. Agents with equal views can share the
 * instances.
 */
@NullMarked
package io.murmur.hierarchical.tree;

import org.jspecify.annotations.NullMarked;
