/** Forms and maintains the tree of groups, elects its leaders, and multicasts along it. */
@NullMarked
package io.murmur.hierarchical.tree;

import org.jspecify.annotations.NullMarked;
