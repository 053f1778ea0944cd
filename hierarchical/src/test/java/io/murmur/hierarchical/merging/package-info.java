@NullMarked
package io.murmur.hierarchical.merging;

import org.jspecify.annotations.NullMarked;
