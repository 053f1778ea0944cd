@NullMarked
package io.murmur.hierarchical.tree.wire;

import org.jspecify.annotations.NullMarked;
