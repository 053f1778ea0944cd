package io.murmur.protocol.agent;

import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import java.util.List;

/** The result of an atomic batch of writes. */
public sealed interface BatchOutcome {
    /** All entries were applied locally. They are listed in the order of their drafts. */
    record Written(List<Entry> entries) implements BatchOutcome {}

    /**
     * No entry was written.
     *
     * @param draft the zero-based index of the rejected draft; 0 if the reason applies to the batch as a whole
     */
    record Rejected(WriteRejection reason, int draft) implements BatchOutcome {}
}
