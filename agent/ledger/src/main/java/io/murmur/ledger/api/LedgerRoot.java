package io.murmur.ledger.api;

import io.murmur.protocol.merkle.Hash;

/**
 * The Merkle root over all keys of a shard after a committed batch, or over a single write.
 *
 * @param shards the ledger's shard count, from which a verifier computes the shard of a key
 * @param position the number of changes to the shard so far; equal positions imply equal keys
 * @param write the version of the only write under this root, or 0 if it covers all keys
 */
public record LedgerRoot(String ledger, int shard, int shards, long position, long write, Hash hash) {}
