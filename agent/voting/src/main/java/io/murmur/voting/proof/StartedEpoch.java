package io.murmur.voting.proof;

import io.murmur.voting.epoch.SignedEpoch;
import org.jspecify.annotations.Nullable;

/**
 * An epoch that has started.
 *
 * @param signedEpoch the epoch, with the authority's signature if it has one
 * @param namedBy the certificate of the block that named it; null for the first epoch
 */
public record StartedEpoch(
        SignedEpoch signedEpoch, @Nullable Certificate namedBy) {}
