/** Tests of the multicast. */
@NullMarked
package io.murmur.hierarchical.tree.spread;

import org.jspecify.annotations.NullMarked;
