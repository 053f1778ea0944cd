/**
 * How the voters of a swarm agree on one answer that less than a third of the voting weight cannot corrupt.
 *
 * <p>The way in is {@link io.murmur.hierarchical.voting.agreement.Agreement}: one voter's part in agreeing on one block of results.
 */
@NullMarked
package io.murmur.hierarchical.voting.agreement;

import org.jspecify.annotations.NullMarked;
