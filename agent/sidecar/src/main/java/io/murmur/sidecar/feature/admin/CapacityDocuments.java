package io.murmur.sidecar.feature.admin;

import io.murmur.config.Capacity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents about the swarm's capacity. */
public final class CapacityDocuments {
    private CapacityDocuments() {}

    /**
     * An amount of data.
     *
     * @param entryBytes the size of entries, including tombstones. Each counts as its size plus 256 bytes
     * @param largeValueBytes the size of large values
     */
    public record AmountDocument(long entryBytes, long largeValueBytes) {
        static AmountDocument of(Capacity capacity) {
            return new AmountDocument(capacity.entryBytes(), capacity.contentBytes());
        }

        public Capacity capacity() {
            return new Capacity(entryBytes, largeValueBytes);
        }
    }

    /**
     * The swarm's capacity, and its use at this agent.
     *
     * @param swarm where writers stop; absent if the swarm has no capacity, so that each agent stops at its own limits
     * @param agent what this agent's heap and limits are sized for
     * @param used what this agent stores
     * @param fill the fraction that entries take of the tightest limit on this agent's writes, including `limits`
     * @param small whether this agent is sized for less than the swarm's capacity
     * @param missingKeys a few of the keys whose large values cause the health problem `values`
     */
    public record CapacityDocument(
            @Nullable AmountDocument swarm,
            AmountDocument agent,
            AmountDocument used,
            double fill,
            boolean small,
            List<String> missingKeys) {}

    /**
     * A new capacity.
     *
     * @param entryBytes the size of entries, from 64 KiB to 1 TiB
     * @param largeValueBytes the size of large values; by default half of `entryBytes`, up to 64 MiB
     */
    public record CapacityChangeDocument(
            long entryBytes, @Nullable Long largeValueBytes) {
        public Capacity capacity() {
            return largeValueBytes == null ? Capacity.of(entryBytes) : new Capacity(entryBytes, largeValueBytes);
        }
    }
}
