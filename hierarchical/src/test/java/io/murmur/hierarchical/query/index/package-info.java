/** Tests of the service index. */
@NullMarked
package io.murmur.hierarchical.query.index;

import org.jspecify.annotations.NullMarked;
