/** The weight rule with factors: what the chain shows of each voter, how that decays, and how much weight it can cost. */
@NullMarked
package io.murmur.voting.factor;

import org.jspecify.annotations.NullMarked;
