@NullMarked
package io.murmur.hierarchical.query.rollup;

import org.jspecify.annotations.NullMarked;
