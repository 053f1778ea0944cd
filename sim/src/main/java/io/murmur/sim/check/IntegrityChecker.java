package io.murmur.sim.check;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Invariant 2: a state hashes to its root, and its entries are sealed by their owners. Each new state is rehashed from
 * its encoded entries, within a budget of entries. The agents take turns if there are more new states than that.
 */
public final class IntegrityChecker extends Checker {
    private static final int STATES_PER_ROUND = 8;
    private static final long INITIAL_ENTRIES = 2_000_000;
    /** Each round adds one entry to the budget for this many agents. */
    private static final int AGENTS_PER_ENTRY = 16;

    private final Hasher hasher = new Hasher();
    private final Set<Hash> checked = new HashSet<>();
    private long budget = INITIAL_ENTRIES;
    private int slot;

    public IntegrityChecker() {
        super("states hash to their roots");
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // neighbours share one state
    public void check(ObservedSwarm view) {
        long saved = budget;
        budget += Math.ceilDiv(view.slots(), AGENTS_PER_ENTRY);
        int states = 0;
        State last = null;
        for (int i = 0; i < view.slots() && budget > (states < STATES_PER_ROUND ? 0 : saved); i++) {
            int agent = view.agentAt(slot);
            slot = (slot + 1) % view.slots();
            State state = view.state(agent);
            if (state != null && state != last && checked.add(state.root())) {
                checkState(view, agent, state);
                states++;
            }
            last = state;
        }
    }

    int statesRehashed() {
        return checked.size();
    }

    private void checkState(ObservedSwarm view, int agent, State state) {
        List<Entry> rehashed = new ArrayList<>();
        state.trie().forEach(entry -> {
            rehashed.add(reread(entry));
            if (!view.genuine(entry)) {
                report(view, "agent " + agent + " holds " + entry + " without its owner's seal");
            }
        });
        budget -= rehashed.size();
        Trie<Entry> trie = Trie.<Entry>empty().update(rehashed, List.of());
        if (!hasher.root(trie.hash(hasher), state.watermark()).equals(state.root())) {
            report(view, "agent " + agent + " holds a state that does not hash to " + state.root());
        }
    }

    /** Encodes and decodes an entry, which recomputes its hashes. */
    private Entry reread(Entry entry) {
        byte[] bytes = entry.encode();
        return switch (Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT)) {
            case Entry.Decoding.Decoded decoded -> decoded.entry();
            case Entry.Decoding.Malformed malformed ->
                throw new IllegalStateException("cannot decode an encoded entry: " + malformed);
        };
    }
}
