package io.murmur.sim.check;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/** Invariant 3: two agents with equal roots have equal states, entry by entry. */
public final class StateEqualityChecker extends Checker {

    public StateEqualityChecker() {
        super("equal roots mean equal states");
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // State.equals compares roots, which is what is being checked
    public void check(ObservedSwarm view) {
        Map<Hash, State> first = new HashMap<>();
        Set<Trie<Entry>> compared = Collections.newSetFromMap(new IdentityHashMap<>());
        State last = null;
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            State state = view.state(agent);
            if (state != null && state != last) {
                State known = first.putIfAbsent(state.root(), state);
                if (known != null && differs(known, state, compared)) {
                    report(view, "agent " + agent + " differs from another of root " + state.root());
                }
            }
            last = state;
        }
    }

    /** Compares two states of the same root. Many agents share a trie, whose entries are compared only once. */
    @SuppressWarnings("ReferenceEquality") // identical objects need no comparison
    private static boolean differs(State known, State state, Set<Trie<Entry>> compared) {
        if (known.size() != state.size() || known.bytes() != state.bytes() || known.watermark() != state.watermark()) {
            return true;
        }
        return known.trie() != state.trie() && compared.add(state.trie()) && !same(known, state);
    }

    @SuppressWarnings("ReferenceEquality") // identical objects need no comparison
    private static boolean same(State one, State other) {
        Iterator<Entry> ones = one.trie().iterator();
        Iterator<Entry> others = other.trie().iterator();
        while (ones.hasNext()) {
            Entry entry = ones.next();
            Entry counterpart = others.next();
            if (entry != counterpart && !sameBytes(entry, counterpart)) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameBytes(Entry one, Entry other) {
        byte[] bytes = one.encode();
        return one.equals(other) && other.encodedAs(bytes, 0, bytes.length);
    }
}
