package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The facts in a state, by agent. Immutable, so the simulated agents of a group share one instance. It ignores
 * liveness: a fact counts only while the roster lists its owner as live.
 */
public final class Facts {
    /** The facts of a state that has none. */
    public static final Facts NONE = new Facts(List.of(), 0);

    /** In the order of their owners. */
    private final List<MemberFacts> members;

    private final long fingerprint;

    private Facts(List<MemberFacts> members, long fingerprint) {
        this.members = members;
        this.fingerprint = fingerprint;
    }

    /** Decodes the facts among some entries, and ignores all others. */
    public static Facts of(Iterable<Entry> entries) {
        SortedMap<Long, List<Entry>> byOwner = new TreeMap<>();
        for (Entry entry : entries) {
            if (isFact(entry)) {
                byOwner.computeIfAbsent(entry.owner(), _ -> new ArrayList<>()).add(entry);
            }
        }
        return NONE.with(byOwner);
    }

    /** Returns an agent's facts, or {@link MemberFacts#NONE}. */
    public MemberFacts get(long owner) {
        int index = indexOf(owner);
        return index < 0 ? MemberFacts.NONE : members.get(index);
    }

    /** Returns the facts of all agents that have any, live or not. */
    public List<MemberFacts> members() {
        return members;
    }

    /** Returns the facts in {@code now}, given that these are the facts in {@code before}. */
    Facts after(Trie<Entry> before, Trie<Entry> now) {
        SortedMap<Long, List<Entry>> changed = new TreeMap<>();
        now.forEachMissing(before, removed -> {
            if (isFact(removed)) {
                changed.computeIfAbsent(removed.owner(), this::entriesOf).remove(removed);
            }
        });
        before.forEachMissing(now, added -> {
            if (isFact(added)) {
                changed.computeIfAbsent(added.owner(), this::entriesOf).add(added);
            }
        });
        return changed.isEmpty() ? this : with(changed);
    }

    private static boolean isFact(Entry entry) {
        return entry.kind() == Kind.INLINE && FactNames.of(entry) != null;
    }

    private List<Entry> entriesOf(long owner) {
        return new ArrayList<>(get(owner).entries());
    }

    /** Returns these facts with all entries of some agents replaced. */
    private Facts with(SortedMap<Long, List<Entry>> byOwner) {
        List<MemberFacts> next = new ArrayList<>(members.size() + byOwner.size());
        long sum = fingerprint;
        int copied = 0;
        for (Map.Entry<Long, List<Entry>> owned : byOwner.entrySet()) {
            int index = indexOf(owned.getKey());
            int end = index < 0 ? -index - 1 : index;
            next.addAll(members.subList(copied, end));
            copied = index < 0 ? end : end + 1;
            sum -= index < 0 ? 0 : members.get(index).fingerprint();
            if (!owned.getValue().isEmpty()) {
                next.add(MemberFacts.of(owned.getKey(), owned.getValue()));
                sum += next.getLast().fingerprint();
            }
        }
        next.addAll(members.subList(copied, members.size()));
        return new Facts(List.copyOf(next), sum);
    }

    private int indexOf(long owner) {
        int low = 0;
        int high = members.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long found = members.get(middle).owner();
            if (found == owner) {
                return middle;
            }
            low = found < owner ? middle + 1 : low;
            high = found > owner ? middle - 1 : high;
        }
        return -low - 1;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return this == object
                || (object instanceof Facts other && fingerprint == other.fingerprint && members.equals(other.members));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(fingerprint);
    }
}
