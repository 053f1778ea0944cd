package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a swarm is free of some symptoms. Usually that takes a round in which no agent has any.
 *
 * <p>A large swarm under lasting loss has no such round: somewhere an agent is suspected, or a lease has lapsed. It
 * passes when few agents have symptoms, all of which loss explains, and each of those agents has then had a round
 * without any. So one stuck agent fails it.
 */
final class Verdict {
    private static final int STRICT_AGENTS_MAX = 1_000;
    private static final double AFFECTED_SHARE_MAX = 0.01;
    /** Enough for a refutation, or for an election and the reports that follow it. */
    private static final int BRIEF_ROUNDS = 25;

    private final Swarm swarm;
    private final Symptom.Source symptoms;
    private final boolean strict;

    /** For each symptom, the agents that have had it for at least 1, 2, ... rounds. */
    private Map<String, List<BitSet>> history = new HashMap<>();

    /** The agents that still need a round without symptoms; null until few have any. */
    private @Nullable BitSet awaited;

    private boolean brief;

    Verdict(Scenario scenario, Swarm swarm, Symptom.Source symptoms) {
        this.swarm = swarm;
        this.symptoms = symptoms;
        strict = scenario.peak() <= STRICT_AGENTS_MAX || scenario.network().lossMax() == 0;
    }

    /** Examines the swarm after a round, and returns whether it passes. */
    boolean check() {
        if (strict) {
            brief = symptoms.get().stream().noneMatch(Symptom::isPresent);
            return brief;
        }
        Map<String, List<BitSet>> before = history;
        history = new HashMap<>();
        brief = symptoms.get().stream().noneMatch(symptom -> !symptom.fromLoss() && symptom.isPresent());
        if (!brief) {
            restart();
            return false;
        }
        BitSet affected = new BitSet();
        symptoms.get().stream().filter(Symptom::fromLoss).forEach(symptom -> affected.or(record(symptom, before)));
        boolean few = affected.cardinality() <= AFFECTED_SHARE_MAX * swarm.capacity();
        if (awaited != null) {
            awaited.and(affected);
        } else if (few) {
            awaited = affected;
        }
        boolean passes = few && brief && awaited != null && awaited.isEmpty();
        if (passes) {
            awaited = affected;
        }
        return passes;
    }

    private BitSet record(Symptom symptom, Map<String, List<BitSet>> before) {
        BitSet now = symptom.find();
        List<BitSet> ages = new ArrayList<>(before.getOrDefault(symptom.name(), List.of()));
        ages.forEach(agents -> agents.and(now));
        ages.addFirst(now);
        ages.removeIf(BitSet::isEmpty);
        if (ages.size() > BRIEF_ROUNDS) {
            brief = false;
            ages.removeLast();
        }
        history.put(symptom.name(), ages);
        return now;
    }

    /** Discards the progress so far, as after a further fault. */
    void restart() {
        awaited = null;
    }

    /** Returns whether the last check found at most symptoms that loss explains, and that no agent has had for long. */
    boolean isTolerable() {
        return brief;
    }

    /** Describes the present symptoms, each with the agent that has had it longest. Empty if there are none. */
    String describe() {
        return symptoms.get().stream()
                .filter(symptom -> strict || !symptom.fromLoss() || history.containsKey(symptom.name()))
                .filter(Symptom::isPresent)
                .limit(strict ? 1 : Long.MAX_VALUE)
                .map(this::describe)
                .collect(Collectors.joining("; "));
    }

    private String describe(Symptom symptom) {
        List<BitSet> ages = history.getOrDefault(symptom.name(), List.of());
        return ages.isEmpty()
                ? symptom.describe()
                : symptom.describe(ages.getFirst().cardinality(), ages.getLast().nextSetBit(0));
    }
}
