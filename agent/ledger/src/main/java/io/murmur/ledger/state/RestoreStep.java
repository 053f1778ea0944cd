package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerValue;
import java.util.List;

/** The steps of a restore at a shard, in order. New cases go last. */
public sealed interface RestoreStep {

    /** Stops serving keys. Without {@code replace}, a shard that is in use returns false and stays open. */
    record Close(boolean replace) implements RestoreStep {}

    /** Serves keys again, unless they have been cleared. */
    record Cancel() implements RestoreStep {}

    /** Drops all rows and open transactions, and raises the counter to the version of the restored rows. */
    record Clear(long version) implements RestoreStep {}

    record Load(List<LedgerValue> rows) implements RestoreStep {}

    record Reopen() implements RestoreStep {}
}
