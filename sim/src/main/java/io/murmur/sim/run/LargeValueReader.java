package io.murmur.sim.run;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Reads the workload's large values at every agent, as an application would. An agent gives up a fetch that fails, so
 * only a read must find a value. The guarantee is that it does, as long as any live agent stores the value.
 */
final class LargeValueReader {
    static final String READABLE = "large values are readable";

    private final Swarm swarm;
    private final boolean large;

    /** An agent has this entry, but not its value. */
    private record Lack(int agent, Entry entry) {}

    /** @param lost the number of values that live agents refer to, and none stores */
    private record Survey(List<Lack> lacks, long lost) {}

    LargeValueReader(Workload workload, Swarm swarm) {
        this.swarm = swarm;
        this.large = workload.hasLargeValues();
    }

    /** Starts a fetch wherever a value is lacking. One that is in flight continues. */
    void read() {
        for (Lack lack : survey().lacks) {
            swarm.command(lack.agent, agent -> {
                var _ = agent.fetch(swarm.nowNanos(), lack.entry);
            });
        }
    }

    boolean isOver() {
        return survey().lacks.isEmpty();
    }

    /** Returns the number of writes whose entry has survived without its value. */
    long lost() {
        return survey().lost;
    }

    List<Violation> violations() {
        List<Lack> lacks = survey().lacks;
        if (lacks.isEmpty()) {
            return List.of();
        }
        String what = lacks.size() + " reads have not found a value that a live agent stores, the first at agent "
                + lacks.getFirst().agent;
        return List.of(new Violation(READABLE, swarm.rounds(), what));
    }

    private Survey survey() {
        List<Lack> lacks = new ArrayList<>();
        Set<Hash> stored = new HashSet<>();
        for (int index = 0; large && index < swarm.capacity(); index++) {
            if (UpdateTracker.judged(swarm, index)) {
                survey(index, lacks, stored);
            }
        }
        long lost = lacks.stream()
                .map(lack -> lack.entry.reference())
                .filter(content -> !stored.contains(content))
                .distinct()
                .count();
        lacks.removeIf(lack -> !stored.contains(lack.entry.reference()));
        return new Survey(lacks, lost);
    }

    private void survey(int agent, List<Lack> lacks, Set<Hash> stored) {
        Objects.requireNonNull(swarm.agent(agent)).state().trie().forEach(entry -> {
            if (entry.kind() != Kind.REFERENCE) {
                return;
            }
            if (swarm.stores(agent, entry.reference())) {
                stored.add(entry.reference());
            } else {
                lacks.add(new Lack(agent, entry));
            }
        });
    }
}
