/** Properties of the tree's values. */
@NullMarked
package io.murmur.hierarchical.tree.model;

import org.jspecify.annotations.NullMarked;
