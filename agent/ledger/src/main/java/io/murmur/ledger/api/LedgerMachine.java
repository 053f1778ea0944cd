package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/**
 * A state machine of one's own. Its state is divided into partitions, which are spread over the shards like keys.
 *
 * <p>A machine keeps all its state in the records that it is handed. So the ledger can take snapshots of it, move it,
 * and undo a command whose transaction fails. Every replica runs every command: the answer and the writes must depend
 * on the arguments alone. Several shards call one instance at the same time.
 */
public interface LedgerMachine {

    /** Returns the name that {@link LedgerStep.Call} uses. */
    String name();

    /**
     * Runs a command and returns its answer. Any {@link RuntimeException} refuses the whole transaction. The message
     * of an {@link IllegalArgumentException} becomes the reason.
     */
    Bytes apply(Bytes command, PartitionRecords records);
}
