package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/**
 * Proves that a key had a value, or was missing, under a root. {@code KeyTree.verifies} checks it.
 *
 * @param path the encoded Merkle path
 */
public record LedgerProof(LedgerRoot root, LedgerValue value, Bytes path) {}
