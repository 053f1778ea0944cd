package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;

/**
 * Keeps {@link Facts} in step with an agent's state, which is ordered by key hash and would take a full scan. It
 * decodes nothing until it is read, because most agents never answer for their group. Not thread-safe.
 */
public final class FactIndex {
    private final ValueInterner interner;
    private Facts facts = Facts.NONE;
    /** The entries that the facts were decoded from. */
    private Trie<Entry> decoded = Trie.empty();

    public FactIndex(ValueInterner interner) {
        this.interner = interner;
    }

    /** Returns the facts in a state. The cost is proportional to what has changed since the last call. */
    @SuppressWarnings("ReferenceEquality") // tries and facts are immutable
    public Facts current(State state) {
        if (decoded != state.marked()) {
            Facts next = facts.after(decoded, state.marked());
            facts = next == facts ? facts : interner.intern(next);
            decoded = state.marked();
        }
        return facts;
    }
}
