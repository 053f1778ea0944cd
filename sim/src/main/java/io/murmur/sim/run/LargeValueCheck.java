package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.sim.audit.LargeValues;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that every agent gets the large values that a live, reachable agent stores. It must fetch by itself those that
 * are within the eager limit and fit in its store, so they are never read. The others are read after the last fault.
 */
final class LargeValueCheck implements Expectation {
    static final String REPLICATED = "large values are replicated";
    static final String READABLE = "large values are readable";

    private final Scenario scenario;
    private final Swarm swarm;
    private final FaultInjector injector;
    private final Set<Lack> reads = new HashSet<>();
    private boolean over;

    /** An agent has this entry, but not its value. */
    private record Lack(int agent, Entry entry) {}

    /** @param lost the number of values that live agents refer to, and none stores */
    private record Survey(List<Lack> unfetched, List<Lack> unread, long lost) {}

    LargeValueCheck(Scenario scenario, Swarm swarm, FaultInjector injector) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.injector = injector;
    }

    @Override
    public void check() {
        // an earlier read would make the copy that a leaving agent has to hand over
        if (swarm.rounds() <= scenario.quiescentFrom() || injector.hasDepartures()) {
            over = false;
            return;
        }
        Survey survey = survey();
        for (Lack lack : survey.unread) {
            reads.add(lack);
            swarm.read(lack.agent, lack.entry);
        }
        over = survey.unfetched.isEmpty() && survey.unread.isEmpty();
    }

    @Override
    public boolean isOver() {
        return over;
    }

    /** Returns the number of writes whose entry has survived without its value. */
    long lost() {
        return survey().lost;
    }

    @Override
    public List<Violation> violations() {
        Survey survey = survey();
        List<Violation> all = new ArrayList<>();
        report(all, REPLICATED, survey.unfetched, "agents with room have not fetched");
        report(all, READABLE, survey.unread, "reads have not found");
        return all;
    }

    private void report(List<Violation> all, String rule, List<Lack> lacks, String failure) {
        if (!lacks.isEmpty()) {
            String what =
                    "in " + lacks.size() + " cases, " + failure + " a value that a live agent stores; the first is "
                            + lacks.getFirst().entry + " at agent " + lacks.getFirst().agent;
            all.add(new Violation(rule, swarm.rounds(), what));
        }
    }

    private Survey survey() {
        List<Lack> lacks = new ArrayList<>();
        Map<Hash, BitSet> holders = new HashMap<>();
        UpdateTracker.judged(swarm).forEach(index -> survey(index, lacks, holders));
        List<Lack> unfetched = new ArrayList<>();
        List<Lack> unread = new ArrayList<>();
        Set<Hash> lost = new HashSet<>();
        Map<Integer, Long> room = new HashMap<>();
        for (Lack lack : lacks) {
            BitSet its = holders.get(lack.entry.reference());
            if (its == null) {
                lost.add(lack.entry.reference());
            } else if (its.stream().anyMatch(holder -> swarm.conditions().connects(holder, lack.agent))) {
                long free = room.computeIfAbsent(lack.agent, index -> LargeValues.freeBytes(swarm, index));
                if (LargeValues.isEager(swarm, lack.entry) && lack.entry.referenceBytes() <= free) {
                    unfetched.add(lack);
                } else if (!reads.contains(lack) || swarm.isReading(lack.agent, lack.entry.reference())) {
                    unread.add(lack);
                }
            }
        }
        return new Survey(unfetched, unread, lost.size());
    }

    private void survey(int index, List<Lack> lacks, Map<Hash, BitSet> holders) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        agent.state().trie().forEach(entry -> {
            if (entry.kind() != Kind.REFERENCE || agent.expiries().isExpired(entry)) {
                return;
            }
            if (swarm.stores(index, entry.reference())) {
                holders.computeIfAbsent(entry.reference(), _ -> new BitSet()).set(index);
            } else {
                lacks.add(new Lack(index, entry));
            }
        });
    }
}
