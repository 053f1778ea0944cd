/** Tests of the multicast. */
@NullMarked
package io.murmur.hierarchical.spread;

import org.jspecify.annotations.NullMarked;
