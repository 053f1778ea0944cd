@NullMarked
package io.murmur.hierarchical.merging.counter;

import org.jspecify.annotations.NullMarked;
