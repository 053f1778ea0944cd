/** Questions, ballots, certificates and evidence, with their encoding. */
@NullMarked
package io.murmur.hierarchical.voting.proof;

import org.jspecify.annotations.NullMarked;
