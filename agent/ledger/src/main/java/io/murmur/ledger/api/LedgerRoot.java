package io.murmur.ledger.api;

import io.murmur.protocol.merkle.Hash;

/**
 * The Merkle root over all keys of a shard, after a committed batch.
 *
 * @param shards how many shards the ledger has, which tells a verifier the shard of a key
 * @param position how many changes the shard has had; equal positions have equal hashes
 */
public record LedgerRoot(String ledger, int shard, int shards, long position, Hash hash) {}
