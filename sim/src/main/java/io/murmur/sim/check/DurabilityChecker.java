package io.murmur.sim.check;

import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 8: a written entry is not lost. Between restarts, an agent may replace an entry with a newer one, but may
 * drop it only if some agent deleted the key, or if it gets it back, as when the owner rescues it. Entries of scope
 * group are exempt, because they stay behind when an agent or their owner changes groups.
 *
 * <p>The checker stores only deletions. It compares only states that changed, and each transition once.
 */
public final class DurabilityChecker implements Checker {
    private static final String INVARIANT = "only the deleted vanishes";
    private static final int TRANSITIONS_MAX = 100_000;
    private static final int MISSING_MAX = 10_000;

    private final GossipSettings settings;

    /** The dropped entries that have not come back yet. */
    private final List<Vanished> missing = new ArrayList<>();

    /** The newest tombstone seen at any agent, by key. */
    private final Map<Hash, Entry> deletions = new HashMap<>();

    private final Set<Transition> known = new HashSet<>();
    private @Nullable Object[] processes = new Object[0];
    private @Nullable State[] states = new State[0];

    /** A transition that has been checked. Agents in the same state make the same transitions. */
    private record Transition(@Nullable Hash before, Hash after, boolean sameProcess) {}

    /** An entry that an agent dropped without a replacement. */
    private record Vanished(long round, int agent, Entry entry) {}

    public DurabilityChecker(GossipSettings settings) {
        this.settings = settings;
    }

    @Override
    public String invariant() {
        return INVARIANT;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same object has been checked already
    public void check(ObservedSwarm view) {
        if (states.length != view.capacity()) {
            processes = new Object[view.capacity()];
            states = new State[view.capacity()];
        }
        List<Vanished> vanished = new ArrayList<>();
        for (int agent = 0; agent < states.length; agent++) {
            State before = states[agent];
            State now = view.state(agent);
            if (now != null && now != before) {
                boolean sameProcess = Objects.equals(view.process(agent), processes[agent]);
                compare(view.round(), agent, before, now, sameProcess, vanished);
                states[agent] = now;
                processes[agent] = view.process(agent);
            }
        }
        // after the scan: the deleting agent may have a higher index
        vanished.removeIf(each -> isAccountedFor(each)
                || view.isAhead(each.agent, each.entry, settings)
                || ExpiryRecord.isSpent(each.entry, view.nowMillis(each.agent)));
        vanished.stream().limit(MISSING_MAX - missing.size()).forEach(missing::add);
        missing.removeIf(this::isAccountedFor);
    }

    private boolean isAccountedFor(Vanished each) {
        State state = states[each.agent];
        Entry held = state == null ? null : state.get(each.entry.key());
        Entry deletion = deletions.get(each.entry.key());
        return (held != null && !each.entry.supersedes(held)) || (deletion != null && deletion.supersedes(each.entry));
    }

    private void compare(
            long round, int agent, @Nullable State before, State now, boolean sameProcess, List<Vanished> vanished) {
        if (known.size() >= TRANSITIONS_MAX) {
            known.clear();
        }
        if (!known.add(new Transition(before == null ? null : before.root(), now.root(), sameProcess))) {
            return;
        }
        if (before == null) {
            now.trie().forEach(this::learn);
            return;
        }
        before.trie().forEachMissing(now.trie(), this::learn);
        if (sameProcess) {
            now.trie().forEachMissing(before.trie(), entry -> {
                if (!entry.isTombstone()
                        && entry.scope() == Scope.SWARM
                        && now.get(entry.key()) == null
                        && !hasExpired(entry, before, round)) {
                    vanished.add(new Vanished(round, agent, entry));
                }
            });
        }
    }

    private void learn(Entry entry) {
        if (entry.isTombstone()) {
            deletions.merge(entry.key(), entry, (one, other) -> other.supersedes(one) ? other : one);
        }
    }

    /** Returns whether an entry's TTL has run out. An agent that returns late drops it without a tombstone. */
    private boolean hasExpired(Entry entry, State state, long round) {
        long nowMillis = (Swarm.EPOCH_NANOS + round * settings.intervalNanos()) / 1_000_000;
        boolean[] expired = {false};
        state.forEach(Scope.SWARM, other -> expired[0] |= ExpiryRecord.ends(other, entry, nowMillis));
        return expired[0];
    }

    @Override
    public List<Violation> violations() {
        ViolationLog findings = new ViolationLog(INVARIANT);
        missing.forEach(each ->
                findings.add(each.round, "agent " + each.agent + " dropped " + each.entry + ", which nobody deleted"));
        return findings.all();
    }
}
