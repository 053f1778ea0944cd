package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/**
 * A user-defined state machine. Its state is divided into partitions, which are spread over the shards like keys.
 *
 * <p>A machine must store all its state in the records passed to it, so that the ledger can snapshot it, move it, and
 * roll back a command whose transaction aborts. Every replica runs every command: the result and the writes must depend
 * only on the arguments. Several shards call the same instance concurrently.
 */
public interface LedgerMachine {

    /** Returns the name that {@link LedgerStep.Call} uses. */
    String name();

    /**
     * Runs a command and returns its result. Any {@link RuntimeException} aborts the transaction. The message of an
     * {@link IllegalArgumentException} becomes the reason.
     */
    Bytes apply(Bytes command, PartitionRecords records);
}
