package io.murmur.protocol.agent;

import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;

/** The result of a write. */
public sealed interface Outcome {
    /** The entry was applied locally. Replication is asynchronous. */
    record Written(Entry entry) implements Outcome {}

    /** The write was rejected and changed nothing. */
    record Rejected(WriteRejection reason) implements Outcome {}
}
