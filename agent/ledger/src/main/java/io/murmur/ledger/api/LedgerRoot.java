package io.murmur.ledger.api;

import io.murmur.protocol.merkle.Hash;

/**
 * The Merkle root over all keys of a shard, after a committed batch, or over one write.
 *
 * @param shards how many shards the ledger has, which tells a verifier the shard of a key
 * @param position how many changes the shard has had; equal positions have equal keys
 * @param write the version of the only write under this root, or 0 if it covers all keys
 */
public record LedgerRoot(String ledger, int shard, int shards, long position, long write, Hash hash) {}
