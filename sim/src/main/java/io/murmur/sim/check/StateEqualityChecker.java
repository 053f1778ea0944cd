package io.murmur.sim.check;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Invariant 3: two agents with equal roots have equal states, entry by entry. */
public final class StateEqualityChecker implements Checker {
    private final ViolationLog findings = new ViolationLog("equal roots mean equal states");

    @Override
    public String invariant() {
        return findings.invariant();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // State.equals compares roots, which is what is being checked
    public void check(ObservedSwarm view) {
        Map<Hash, State> first = new HashMap<>();
        State last = null;
        for (int agent = 0; agent < view.capacity(); agent++) {
            State state = view.state(agent);
            if (state != null && state != last) {
                State known = first.putIfAbsent(state.root(), state);
                if (known != null && known.trie() != state.trie() && !same(known, state)) {
                    findings.add(view.round(), "agent " + agent + " differs from another of root " + state.root());
                }
            }
            last = state;
        }
    }

    @SuppressWarnings("ReferenceEquality") // identical objects need no comparison
    private static boolean same(State one, State other) {
        if (one.size() != other.size() || one.bytes() != other.bytes() || one.watermark() != other.watermark()) {
            return false;
        }
        Iterator<Entry> ones = one.trie().iterator();
        Iterator<Entry> others = other.trie().iterator();
        while (ones.hasNext()) {
            Entry entry = ones.next();
            Entry counterpart = others.next();
            byte[] bytes = new byte[entry.encodedLength()];
            entry.encode(bytes, 0);
            if (entry != counterpart && !(entry.equals(counterpart) && counterpart.encodedAs(bytes, 0, bytes.length))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}
