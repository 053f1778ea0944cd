package io.murmur.hierarchical.voting.proof;

import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import org.jspecify.annotations.Nullable;

/**
 * An epoch that has begun.
 *
 * @param founding the epoch, with the authority's signature if there is one
 * @param namedBy the certificate of the block behind which it began; null for the first, and for one that the authority named
 */
public record BegunEpoch(SignedEpoch founding, @Nullable Certificate namedBy) {}
