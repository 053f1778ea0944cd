package io.murmur.hierarchical.facts;

import io.murmur.hierarchical.group.ValueInterner;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link Facts} in step with an agent's state, which is ordered by key hash and would take a full scan. It
 * decodes nothing until it is first read, because most agents never answer for their group.
 */
public final class FactIndex {
    private final ValueInterner interner;
    private @Nullable Facts facts;
    /** The entries against which the facts were last checked. */
    private @Nullable Trie<Entry> checked;

    public FactIndex(ValueInterner interner) {
        this.interner = interner;
    }

    /** Records an entry that was applied to the state. */
    public void onEntry(Entry entry) {
        if (facts != null) {
            facts = facts.with(entry);
        }
    }

    /** Returns the facts in the agent's state. Entries can leave a state without an event, so this checks for that. */
    @SuppressWarnings("ReferenceEquality") // tries are immutable
    public Facts current(State state) {
        if (facts == null || checked != state.trie()) {
            checked = state.trie();
            facts = interner.intern(
                    facts == null ? Facts.of(checked) : facts.retain(entry -> entry.equals(state.get(entry.key()))));
        }
        return facts;
    }
}
