@NullMarked
package io.murmur.hierarchical.merging.part;

import org.jspecify.annotations.NullMarked;
