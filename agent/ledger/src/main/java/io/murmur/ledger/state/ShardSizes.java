package io.murmur.ledger.state;

/**
 * The size of a shard after a batch.
 *
 * @param heapBytes an estimate of a replica's heap use
 */
public record ShardSizes(int keys, long bytes, long heapBytes, int sessions, int transactions) {}
