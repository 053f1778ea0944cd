package io.murmur.hierarchical.query.index;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;

/** A message between the publisher of a topic and a subscriber. Version 0 is no version. */
sealed interface IndexMessage {
    /** The size of every part of a patch but the last. It fits into a datagram with any topic. */
    int PART_BYTES = 940;

    /** The maximum number of parts, so that a set of them fits into a long. */
    int PARTS_MAX = Long.SIZE;

    Topic topic();

    /**
     * Starts or renews a subscription, or acknowledges a version.
     *
     * @param version the version that the subscriber has
     * @param transfer the {@link Part#transfer} of which it has some parts
     * @param received those parts, as bits
     * @param poll whether it wants a response even if it is up to date
     */
    record Subscribe(Topic topic, long version, long transfer, long received, boolean poll) implements IndexMessage {}

    /** Responds that the publisher is still waiting for others. */
    record Working(Topic topic) implements IndexMessage {}

    /**
     * Announces the current version.
     *
     * @param poll whether the publisher wants an acknowledgement
     */
    record Current(Topic topic, LookupStatus status, long version, boolean poll) implements IndexMessage {}

    /** One part of the {@link Patch} from version {@code base} to the current one. */
    record Part(Topic topic, LookupStatus status, long base, long version, int index, int count, Bytes bytes)
            implements IndexMessage {
        /** Identifies the patch. */
        long transfer() {
            return transfer(base, version);
        }

        static long transfer(long base, long version) {
            return SplitMix64.next(base) ^ version;
        }
    }
}
