/**
 * Post-quantum countersignatures of decided blocks.
 *
 * <p>The authority attests the voters' ML-DSA-87 keys. An agent that needs a post-quantum certificate then requests a
 * countersignature from each voter, in parts, because none fits a datagram. The agreement itself is unchanged.
 */
@NullMarked
package io.murmur.voting.countersign;

import org.jspecify.annotations.NullMarked;
