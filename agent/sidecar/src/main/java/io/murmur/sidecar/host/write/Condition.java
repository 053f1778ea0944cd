package io.murmur.sidecar.host.write;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import org.jspecify.annotations.Nullable;

/**
 * A precondition of a write, checked on the event loop against the local state immediately before the write. No other
 * local write can intervene, but another agent's write may be in flight.
 */
@FunctionalInterface
public interface Condition {
    /** Always holds. */
    Condition NONE = held -> true;

    /** Holds if readers see a value. */
    Condition PRESENT = held -> held != null;

    /**
     * Returns whether the write may proceed.
     *
     * @param held the current entry under the key, or null if there is none
     */
    boolean holds(@Nullable Entry held);

    /**
     * Checks the condition against an agent's current state.
     *
     * @param draft the write's zero-based index in its batch, or {@link Unmet#ALONE}
     * @throws Unmet if the condition does not hold
     */
    default void check(Agent agent, byte[] key, Scope scope, int draft) {
        if (!equals(NONE)) {
            State state = scope == Scope.AGENT ? agent.home() : agent.state();
            Entry entry = state.get(scope, key, new Hasher());
            Entry visible =
                    entry == null || entry.isTombstone() || agent.expiries().isExpired(entry) ? null : entry;
            if (!holds(visible)) {
                throw new Unmet(visible, draft);
            }
        }
    }

    /** Thrown when a write's condition does not hold. Nothing was changed. */
    final class Unmet extends RuntimeException {
        private final transient @Nullable Entry held;
        private final int draft;

        public static final int ALONE = -1;

        Unmet(@Nullable Entry held, int draft) {
            super("the condition of the write does not hold", null, false, false);
            this.held = held;
            this.draft = draft;
        }

        /** Returns whether the write was part of a batch. */
        public boolean isInBatch() {
            return draft != ALONE;
        }

        /** Returns the write's zero-based index in its batch. */
        public int draft() {
            return draft;
        }

        /** Returns the entry that failed the condition, or null if the key has none. */
        public @Nullable Entry current() {
            return held;
        }
    }
}
