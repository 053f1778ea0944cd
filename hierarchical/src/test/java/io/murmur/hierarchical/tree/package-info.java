/** Properties of the tree's values. */
@NullMarked
package io.murmur.hierarchical.tree;

import org.jspecify.annotations.NullMarked;
