/** The decided blocks, open questions and results that every agent follows. */
@NullMarked
package io.murmur.hierarchical.voting.chain;

import org.jspecify.annotations.NullMarked;
