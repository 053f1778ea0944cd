package io.murmur.sim.run;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks expiring keys: no live agent exposes a key long after it has expired, and an expiry never deletes a later
 * write that has no TTL.
 */
final class ExpiryChecker implements Expectation {
    private static final String HIDDEN = "ended keys are hidden";
    private static final String KEPT = "an end deletes no later write";
    /** An agent may receive a key shortly before its expiry record. */
    private static final int ROUNDS_MAX = 3;
    /** An agent that is slow, has just resumed or has a skewed clock may be late by the maximum clock drift. */
    private static final int SKEWED_ROUNDS_MAX = 60;

    private final Swarm swarm;
    private final int roundsMax;
    private final long ttlRounds;
    private final long ttlMillis;
    private final List<Expiring> open = new ArrayList<>();
    private final Set<Entry> written = new HashSet<>();
    private final Map<Hash, Entry> newest = new HashMap<>();
    private final Set<Entry> permanent = new HashSet<>();
    private @Nullable Violation shown;

    /** An expiring entry, and for how many consecutive rounds each agent has exposed it since it expired. */
    private record Expiring(Entry entry, long expiryRound, List<Integer> shownFor) {}

    ExpiryChecker(Scenario scenario, Swarm swarm) {
        this.swarm = swarm;
        boolean skewed = scenario.faults().stream()
                .anyMatch(fault -> fault instanceof Fault.Clock
                        || fault instanceof Fault.Sleep
                        || fault instanceof Fault.Slow
                        || fault instanceof Fault.Pause);
        this.roundsMax = skewed ? SKEWED_ROUNDS_MAX : ROUNDS_MAX;
        long intervalMillis = swarm.plan().settings().gossip().intervalNanos() / 1_000_000;
        this.ttlMillis = scenario.workload().ttlMillis();
        this.ttlRounds = (ttlMillis + intervalMillis - 1) / intervalMillis;
    }

    /** Records a write by the workload. */
    void wrote(Entry entry, boolean ends) {
        written.add(entry);
        newest.merge(entry.key(), entry, (before, now) -> now.supersedes(before) ? now : before);
        if (ends) {
            open.add(new Expiring(
                    entry, swarm.rounds() + ttlRounds, new ArrayList<>(Collections.nCopies(swarm.capacity(), 0))));
        } else if (!entry.isTombstone()) {
            permanent.add(entry);
        }
    }

    /** Checks the expired keys after a round. */
    @Override
    public void check() {
        open.removeIf(ending -> swarm.rounds() > ending.expiryRound && !isHeld(ending));
        newest.values().removeIf(this::isRepaired);
    }

    /** Returns whether the writer has taken back a version from the future, which then orders nothing. */
    private boolean isRepaired(Entry entry) {
        return Version.millis(entry.version()) > swarm.nowNanos() / 1_000_000
                && IntStream.range(0, swarm.capacity())
                        .mapToObj(swarm::agent)
                        .anyMatch(agent ->
                                agent != null && agent.id() == entry.owner() && agent.lastVersion() < entry.version());
    }

    /**
     * Returns whether any live agent still stores an expired entry, and counts the rounds for which each exposes it.
     */
    private boolean isHeld(Expiring ending) {
        boolean held = false;
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = UpdateTracker.judged(swarm, index) ? swarm.agent(index) : null;
            boolean holds = agent != null && ending.entry.equals(agent.state().get(ending.entry.key()));
            held |= holds;
            boolean shows = holds
                    && agent != null
                    && !swarm.paused(index)
                    // a clock that was ahead has set a later expiry
                    && agent.wallMillis() >= Version.millis(ending.entry.version()) + ttlMillis
                    && !agent.expiries().isExpired(ending.entry);
            ending.shownFor.set(index, shows ? ending.shownFor.get(index) + 1 : 0);
            if (ending.shownFor.get(index) > roundsMax && shown == null) {
                shown = new Violation(
                        HIDDEN,
                        swarm.rounds(),
                        "agent " + index + " shows " + ending.entry + ", which ended at round " + ending.expiryRound);
            }
        }
        return held;
    }

    /** Returns whether every expiring key has been deleted everywhere. */
    @Override
    public boolean isOver() {
        return open.isEmpty();
    }

    /** Returns the violations. Call when the run has finished. */
    @Override
    public List<Violation> violations() {
        List<Violation> all = new ArrayList<>();
        if (shown != null) {
            all.add(shown);
        }
        for (Entry entry : newest.values()) {
            Entry tombstone = permanent.contains(entry) ? winner(entry) : null;
            if (tombstone != null) {
                all.add(new Violation(KEPT, swarm.rounds(), tombstone + " won over " + entry));
                return all;
            }
        }
        return all;
    }

    /** Returns an expiry tombstone that has superseded the entry at a live agent, or null. */
    private @Nullable Entry winner(Entry entry) {
        for (int index = 0; index < swarm.capacity(); index++) {
            Agent agent = UpdateTracker.judged(swarm, index) ? swarm.agent(index) : null;
            Entry held = agent == null ? null : agent.state().get(entry.key());
            if (held != null && held.isTombstone() && held.supersedes(entry) && !written.contains(held)) {
                return held;
            }
        }
        return null;
    }
}
