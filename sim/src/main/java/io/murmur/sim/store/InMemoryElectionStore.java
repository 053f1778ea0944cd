package io.murmur.sim.store;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import java.util.LinkedHashMap;
import java.util.Map;

/** The persisted group and election state of a simulated agent. */
public final class InMemoryElectionStore implements ElectionStore {

    private final Map<Long, HardState> elections = new LinkedHashMap<>();
    private long group;
    private SavedTree tree = SavedTree.NONE;
    private SwarmTerm swarmTerm = SwarmTerm.NONE;

    /** Loads what was on disk when the agent stopped. */
    public void restore(Map<Long, HardState> states, long lastGroup, SwarmTerm term, SavedTree saved) {
        tree = saved;
        elections.putAll(states);
        group = lastGroup;
        swarmTerm = term;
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

    @Override
    public SwarmTerm swarmTerm() {
        return swarmTerm;
    }

    @Override
    public void swarmTerm(SwarmTerm term) {
        swarmTerm = term;
    }

    @Override
    public SavedTree tree() {
        return tree;
    }
}
