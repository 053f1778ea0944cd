/**
 * Epochs and voter weights.
 *
 * <p>Start with {@link io.murmur.voting.epoch.Epoch}. {@code WeightRule} computes weights from each
 * voter's {@code Standing}, and {@code Reweighting} derives the next standings from the chain.
 */
@NullMarked
package io.murmur.voting.epoch;

import org.jspecify.annotations.NullMarked;
