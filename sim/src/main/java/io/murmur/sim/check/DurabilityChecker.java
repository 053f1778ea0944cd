package io.murmur.sim.check;

import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 8: an agent removes a value only for a tombstone, a newer version or its expiry, also across a restart with
 * its disk. A stale agent may instead pass it to its host, which saves it.
 *
 * <p>Exempt are a member's facts, which go when it changes groups, counter parts that a base covers, and versions from a
 * wrong clock, which are withdrawn until they are repaired.
 */
public final class DurabilityChecker extends Checker {
    private static final int TRANSITIONS_MAX = 100_000;

    private final GossipSettings settings;
    private final Removals removals;
    private final Set<Transition> harmless = new HashSet<>();
    private @Nullable State[] states = new State[0];
    private int[] diskLosses = new int[0];
    private long[] clockMillis = new long[0];

    /** Agents in the same state make the same transitions, so one that removes no value is compared only once. */
    private record Transition(Hash before, Hash after) {}

    public DurabilityChecker(GossipSettings settings, Removals removals) {
        super("only the deleted vanishes");
        this.settings = settings;
        this.removals = removals;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same object has been checked already
    public void check(ObservedSwarm view) {
        if (states.length != view.slots()) {
            states = Arrays.copyOf(states, view.slots());
            diskLosses = Arrays.copyOf(diskLosses, view.slots());
            clockMillis = Arrays.copyOf(clockMillis, view.slots());
        }
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            State before = states[slot];
            State now = view.state(agent);
            int losses = view.diskLosses(agent);
            if (before != null && now != null && now != before && losses == diskLosses[slot]) {
                compare(view, slot, before, now);
            }
            states[slot] = now;
            diskLosses[slot] = losses;
            clockMillis[slot] = view.wallMillis(agent);
        }
    }

    private void compare(ObservedSwarm view, int slot, State before, State now) {
        int agent = view.agentAt(slot);
        if (harmless.size() >= TRANSITIONS_MAX) {
            harmless.clear();
        }
        Transition transition = new Transition(before.root(), now.root());
        if (!harmless.add(transition)) {
            return;
        }
        now.trie().forEachMissing(before.trie(), entry -> {
            boolean isFact = entry.scope() == Scope.GROUP && entry.isOwned();
            if (!entry.isTombstone() && !isFact && isRemoved(entry, now, view.watermark(agent))) {
                harmless.remove(transition);
                if (!hasReason(view, slot, entry, before, now)) {
                    report(view, "agent " + agent + " dropped " + entry + " without a tombstone");
                }
            }
        });
    }

    /** Above the watermark, {@link MonotonicVersionChecker} judges an older version. */
    private static boolean isRemoved(Entry entry, State now, long watermark) {
        Entry held = now.get(entry.key());
        return held == null || (entry.supersedes(held) && entry.version() <= watermark);
    }

    private boolean hasReason(ObservedSwarm view, int slot, Entry entry, State before, State now) {
        int agent = view.agentAt(slot);
        long nowMillis = view.wallMillis(agent);
        Predicate<Entry> covers = other -> other.key().equals(entry.key()) && !entry.supersedes(other);
        return removals.tombstones(agent).stream().anyMatch(covers)
                || (entry.version() <= now.watermark()
                        && removals.saved(agent).stream().anyMatch(covers))
                || view.isAhead(agent, entry, settings)
                || nowMillis < clockMillis[slot] // a version from the future may have replaced it since the last check
                || removals.mayHaveExpired(entry, nowMillis)
                || ExpiryRecord.isSpent(entry, nowMillis)
                || has(before, other -> ExpiryRecord.ends(other, entry, nowMillis))
                || has(now, other -> isFolded(entry, other));
    }

    private static boolean has(State state, Predicate<Entry> condition) {
        boolean[] found = {false};
        state.trie().forEach(entry -> found[0] = found[0] || condition.test(entry));
        return found[0];
    }

    /** Returns whether the second entry is the base of a counter, and makes readers ignore the first. */
    public static boolean isFolded(Entry entry, Entry base) {
        Part part = Part.read(entry);
        Part other = part == null || part.kind() != ValueKind.COUNTER ? null : Part.read(base);
        return part != null
                && other != null
                && other.kind() == part.kind()
                && other.name().equals(part.name())
                && Counter.of(List.of(other)).ignores(part);
    }
}
