package io.murmur.hierarchical.facts;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The facts in a state, by agent. Immutable, so the simulated agents of a group share one instance. It says nothing
 * about liveness: a fact counts only while the roster lists its owner as live.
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
            if (entry.kind() == Kind.INLINE && FactNames.of(entry) != null) {
                byOwner.computeIfAbsent(entry.owner(), _ -> new ArrayList<>()).add(entry);
            }
        }
        List<MemberFacts> members = new ArrayList<>();
        byOwner.forEach((owner, owned) -> members.add(MemberFacts.of(owner, owned)));
        return members.isEmpty()
                ? NONE
                : new Facts(
                        List.copyOf(members),
                        members.stream().mapToLong(MemberFacts::fingerprint).sum());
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

    /** Returns these facts after an entry was applied to the state. */
    public Facts with(Entry entry) {
        if (FactNames.of(entry) == null) {
            return this;
        }
        MemberFacts before = get(entry.owner());
        List<Entry> entries = new ArrayList<>(before.entries());
        entries.removeIf(old -> old.key().equals(entry.key()));
        if (entry.kind() == Kind.INLINE) {
            entries.add(entry);
        }
        int index = indexOf(entry.owner());
        MemberFacts after = MemberFacts.of(entry.owner(), entries);
        List<MemberFacts> next = new ArrayList<>(members);
        if (index >= 0) {
            next.remove(index);
        }
        if (!entries.isEmpty()) {
            next.add(index < 0 ? -index - 1 : index, after);
        }
        return new Facts(List.copyOf(next), fingerprint - before.fingerprint() + after.fingerprint());
    }

    /** Returns these facts without the entries that fail a test. */
    public Facts retain(Predicate<Entry> kept) {
        List<Entry> all =
                members.stream().flatMap(member -> member.entries().stream()).toList();
        List<Entry> rest = all.stream().filter(kept).toList();
        return rest.size() == all.size() ? this : of(rest);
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
