@NullMarked
package io.murmur.hierarchical.voting.chain;

import org.jspecify.annotations.NullMarked;
