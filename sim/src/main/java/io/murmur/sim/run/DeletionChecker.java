package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that no deletion is undone. Only one that was lost with every disk that it had reached does not count. */
final class DeletionChecker implements Expectation {
    private static final String DELETIONS_SURVIVE = "deletionsSurvive";

    private final Swarm swarm;
    private final WorkloadDriver writers;

    /** The agents that have had each tombstone on their present disk. */
    private final Map<Entry, BitSet> witnesses = new LinkedHashMap<>();

    private final @Nullable State[] states;
    private final int[] diskLosses;

    DeletionChecker(Swarm swarm, WorkloadDriver writers) {
        this.writers = writers;
        this.swarm = swarm;
        this.states = new State[swarm.capacity()];
        this.diskLosses = new int[swarm.capacity()];
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same object has been checked already
    public void check() {
        List<Entry> deletions = writers.deletions();
        for (int index = 0; index < states.length; index++) {
            if (diskLosses[index] != swarm.diskLosses(index)) {
                diskLosses[index] = swarm.diskLosses(index);
                for (BitSet agents : witnesses.values()) {
                    agents.clear(index);
                }
            }
            Agent agent = swarm.agent(index);
            if (agent != null && agent.state() != states[index]) {
                states[index] = agent.state();
                for (Entry tombstone : deletions) {
                    if (tombstone.equals(agent.state().get(tombstone.key()))) {
                        witnesses.computeIfAbsent(tombstone, _ -> new BitSet()).set(index);
                    }
                }
            }
        }
    }

    /** Returns the first violation, if any. Call when the run has finished. */
    @Override
    public List<Violation> violations() {
        return witnesses.entrySet().stream()
                .filter(each -> each.getValue().stream().anyMatch(this::isJudged))
                .flatMap(each -> undone(each.getKey()))
                .limit(1)
                .toList();
    }

    private Stream<Violation> undone(Entry tombstone) {
        return IntStream.range(0, states.length)
                .filter(index -> isJudged(index) && hasOlderValue(states[index], tombstone))
                .mapToObj(index -> new Violation(
                        DELETIONS_SURVIVE, swarm.rounds(), "agent " + index + " has a value from before " + tombstone));
    }

    private static boolean hasOlderValue(@Nullable State state, Entry tombstone) {
        Entry held = state == null ? null : state.get(tombstone.key());
        return held != null && !held.isTombstone() && tombstone.supersedes(held);
    }

    private boolean isJudged(int index) {
        return UpdateTracker.judged(swarm, index);
    }
}
