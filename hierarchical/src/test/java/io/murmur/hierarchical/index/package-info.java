/** Tests of the service index. */
@NullMarked
package io.murmur.hierarchical.index;

import org.jspecify.annotations.NullMarked;
