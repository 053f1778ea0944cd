package io.murmur.sim.check;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 1: between restarts, a key's version at an agent never decreases. An entry may disappear only if:
 * <ul>
 * <li>a newer entry replaces it,
 * <li>it has scope group, and so stays behind when the agent or its owner changes groups; a fact that
 *     the agent has dropped may return in an older version before the next check,
 * <li>the agent's watermark covers it; {@link DurabilityChecker} judges such a value,
 *   <li>the agent's clock has just been set back: since the last check, it may have received a newer entry and dropped
 *       that as too far ahead, or
 * <li>a skewed clock gave it a version that the agent or its peers do not accept, or its owner has corrected the version.
 * </ul>
 */
public final class MonotonicVersionChecker extends Checker {
    private static final int TRANSITIONS_MAX = 100_000;

    private final Set<Transition> known = new HashSet<>();
    private final GossipSettings settings;
    private final Removals removals;
    private @Nullable Object[] processes = new Object[0];
    private @Nullable State[] states = new State[0];
    private long[] groups = new long[0];
    private long[] clockMillis = new long[0];

    public MonotonicVersionChecker(GossipSettings settings, Removals removals) {
        super("versions never go back");
        this.removals = removals;
        this.settings = settings;
    }

    /** A transition that passed the check. Agents in the same state make the same transitions. */
    private record Transition(Hash before, Hash after) {}

    @Override
    public void check(ObservedSwarm view) {
        if (states.length != view.slots()) {
            processes = Arrays.copyOf(processes, view.slots());
            states = Arrays.copyOf(states, view.slots());
            groups = Arrays.copyOf(groups, view.slots());
            clockMillis = Arrays.copyOf(clockMillis, view.slots());
        }
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            State now = view.state(agent);
            State before = states[slot];
            Object life = view.process(agent);
            boolean moved = groups[slot] != view.group(agent);
            if (before != null && now != null && Objects.equals(life, processes[slot]) && !before.equals(now)) {
                compare(view, slot, moved, before, now);
            }
            groups[slot] = view.group(agent);
            states[slot] = now;
            clockMillis[slot] = view.wallMillis(agent);
            processes[slot] = life;
        }
    }

    private void compare(ObservedSwarm view, int slot, boolean moved, State before, State now) {
        int agent = view.agentAt(slot);
        Transition transition = new Transition(before.root(), now.root());
        if (known.contains(transition)) {
            return;
        }
        boolean[] valid = {true};
        boolean setBack = view.wallMillis(agent) < clockMillis[slot];
        now.trie().forEachMissing(before.trie(), entry -> {
            Entry held = now.get(entry.key());
            boolean collected = entry.version() <= view.watermark(agent);
            boolean refetched = removals.hasDroppedFacts(agent) && FactNames.of(entry) != null;
            boolean regrouped = (held == null || moved || refetched) && entry.scope() == Scope.GROUP;
            boolean corrected = held != null
                    && Version.millis(entry.version()) - Version.millis(held.version())
                            > settings.driftNanosMax() / NANOS_PER_MILLI
                    && held.owner() == entry.owner()
                    && Arrays.equals(held.value(), entry.value());
            if (!collected
                    && !regrouped
                    && !corrected
                    && !view.isAhead(agent, entry, settings)
                    && (held == null ? !setBack : !held.supersedes(entry))) {
                valid[0] = false;
                report(view, "agent " + agent + " held " + entry + " and now holds " + held);
            }
        });
        if (now.watermark() < before.watermark() && !mayBeReset(before, now, view.wallMillis(agent))) {
            valid[0] = false;
            report(view, "agent " + agent + " lowered its watermark");
        }
        if (valid[0] && known.size() < TRANSITIONS_MAX) {
            known.add(transition);
        }
    }

    /** An agent drops a watermark that is too young for its clock, and may adopt a peer's in the same round. */
    private boolean mayBeReset(State before, State now, long wallMillis) {
        long ageNanosMin = settings.tombstoneNanosMin() - settings.driftNanosMax() + settings.intervalNanos();
        return now.watermark() == Version.NEVER
                || wallMillis - Version.millis(before.watermark()) < ageNanosMin / NANOS_PER_MILLI;
    }
}
