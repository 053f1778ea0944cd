@NullMarked
package io.murmur.hierarchical.voting;

import org.jspecify.annotations.NullMarked;
