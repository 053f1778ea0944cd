@NullMarked
package io.murmur.hierarchical.voting.proof;

import org.jspecify.annotations.NullMarked;
