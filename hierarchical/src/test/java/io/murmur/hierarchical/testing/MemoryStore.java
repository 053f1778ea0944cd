package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import java.util.LinkedHashMap;
import java.util.Map;

/** The election state in an agent's data directory. */
public final class MemoryStore implements ElectionStore {
    private final Map<Long, HardState> elections = new LinkedHashMap<>();
    private long group;

    public MemoryStore copy() {
        MemoryStore copy = new MemoryStore();
        copy.elections.putAll(elections);
        copy.group = group;
        return copy;
    }

    @Override
    public HardState load(long of, Configuration founding) {
        return elections.computeIfAbsent(of, fresh -> HardState.fresh(founding));
    }

    @Override
    public boolean persist(long of, long term, long vote) {
        HardState before = load(of, Configuration.NONE);
        elections.put(of, new HardState(term, vote, before.configuration(), before.abstains()));
        return true;
    }

    @Override
    public boolean persist(long of, Configuration configuration) {
        HardState before = load(of, Configuration.NONE);
        elections.put(of, new HardState(before.term(), before.vote(), configuration, before.abstains()));
        return true;
    }

    @Override
    public long group() {
        return group;
    }

    @Override
    public void group(long next) {
        group = next;
    }
}
