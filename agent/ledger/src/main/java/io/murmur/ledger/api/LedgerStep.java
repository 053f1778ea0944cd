package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/** One step of a transaction. Each step yields a {@link LedgerValue}. */
public sealed interface LedgerStep {

    /** Returns the name of the key, lock or partition that the step operates on. */
    String key();

    /** Yields the key's value and version. */
    record Get(String key) implements LedgerStep {}

    /** Writes the key. Yields the new version, without the value. */
    record Put(String key, Bytes value) implements LedgerStep {}

    /** Deletes the key. Yields its previous version, without the value. */
    record Delete(String key) implements LedgerStep {}

    /** Adds to a counter, which is decimal text. A missing key counts as 0. Yields the sum. */
    record Add(String key, long amount) implements LedgerStep {}

    /** Aborts the transaction unless the key has this version. Version 0 requires that it is missing. */
    record ExpectVersion(String key, long version) implements LedgerStep {}

    /** Aborts the transaction unless the key has this value. */
    record ExpectValue(String key, Bytes value) implements LedgerStep {}

    /** Aborts the transaction unless the lock named {@code key} is held with this fencing token. */
    record ExpectLock(String key, long token) implements LedgerStep {}

    /** Runs a command on the partition {@code key} of a {@link LedgerMachine}. Yields its result, with version 0. */
    record Call(String machine, String key, Bytes command) implements LedgerStep {}
}
