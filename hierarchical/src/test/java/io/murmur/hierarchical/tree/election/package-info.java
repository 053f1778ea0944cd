@NullMarked
package io.murmur.hierarchical.tree.election;

import org.jspecify.annotations.NullMarked;
