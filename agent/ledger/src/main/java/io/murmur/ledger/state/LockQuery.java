package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerLock;
import java.util.List;

/** A read of many locks. It bypasses the log. New cases go last. */
public sealed interface LockQuery {

    /** The lock with this name if {@code exact}, and otherwise all that start with it. */
    record Names(String text, boolean exact) {
        /** Names that start with NUL are internal. */
        boolean include(String name) {
            return exact ? name.equals(text) : name.startsWith(text) && StepRules.isKey(name);
        }
    }

    /** Lists held locks, at a replica whose clock has reached {@code askedMillis}. */
    record Held(Names names, String after, int limit, long askedMillis) implements LockQuery {}

    /** Long-polls for the locks whose holders have changed after a revision, for at most a second. */
    record Changed(Names names, long after) implements LockQuery {}

    /**
     * The response to either query.
     *
     * @param revision where to continue with {@link Changed}, at any replica
     */
    record Result(List<LedgerLock> locks, boolean more, long revision) {}
}
