@NullMarked
package io.murmur.hierarchical.query.values;

import org.jspecify.annotations.NullMarked;
