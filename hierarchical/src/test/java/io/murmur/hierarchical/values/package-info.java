@NullMarked
package io.murmur.hierarchical.values;

import org.jspecify.annotations.NullMarked;
