/**
 * The tree of groups as immutable values. A {@link io.murmur.hierarchical.tree.model.Descriptor} describes one group, a
 * {@link io.murmur.hierarchical.tree.model.Directory} lists the groups of one unit, and a
 * {@link io.murmur.hierarchical.tree.model.KnownTree} is one agent's view of the tree. Agents with equal views can share the
 * instances.
 */
@NullMarked
package io.murmur.hierarchical.tree.model;

import org.jspecify.annotations.NullMarked;
