package io.murmur.ledger.state;

/**
 * How much a shard holds after a batch.
 *
 * @param heapBytes an estimate of what a replica needs on its heap
 */
public record ShardSizes(int keys, long bytes, long heapBytes, int sessions, int transactions) {}
