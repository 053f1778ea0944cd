package io.murmur.protocol.agent;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.state.Entry;
import java.util.List;

/** The result of an atomic batch of writes. */
public sealed interface JointOutcome {
    /** All entries were applied locally. They are listed in the order of their drafts. */
    record Written(List<Entry> entries) implements JointOutcome {}

    /**
     * No entry was written.
     *
     * @param draft the zero-based index of the rejected draft; 0 if the reason applies to the batch as a whole
     */
    record Refused(Refusal reason, int draft) implements JointOutcome {}
}
