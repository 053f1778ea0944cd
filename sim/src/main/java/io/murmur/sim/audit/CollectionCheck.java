package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.deletion.LeaveMarker;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.check.Room;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks that tombstones are collected when they are due, once faults and writes have ended. */
final class CollectionCheck {
    private static final long MILLI = 1_000_000L;

    /** The least age of a tombstone that a nearly full agent collects. */
    private static final long FULL_AGE_MILLIS = 60_000;

    /** Idle agents begin a round only every 8 s, and need one to notice that an absence has ended. */
    private static final long SLACK_MILLIS = 30_000;

    /** How long an agent counts as full after it has refused an entry, and then as incomplete. */
    private static final long FULL_MILLIS = 64_000 + 30_000;

    private static final int EVERY_ROUNDS = 10;

    private final Scenario scenario;
    private final Swarm swarm;
    private final GossipSettings settings;
    private final int calmRound;

    /** When an agent was last alone, or waited for an absent one. */
    private long heldBackMillis;

    /** When no tombstone was last due. A late write can make room short, and old tombstones due at once. */
    private long nothingDueMillis;

    /** When an agent was last short of room. */
    private long crowdedMillis;

    private boolean pending = true;
    private @Nullable Violation due;
    private @Nullable Violation overdue;

    CollectionCheck(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.settings = scenario.settings().gossip();
        this.calmRound = scenario.quiescentFrom();
    }

    void check(BitSet judged) {
        if (judged.stream().mapToObj(this::state).anyMatch(Room::isShort)) {
            crowdedMillis = millisAt(swarm.rounds());
        }
        if (swarm.rounds() <= calmRound
                || swarm.isPartitioned()
                || judged.stream().anyMatch(this::isHeldBack)) {
            heldBackMillis = millisAt(swarm.rounds());
        }
        if (swarm.rounds() > calmRound && swarm.rounds() % EVERY_ROUNDS == 0 && overdue == null) {
            pending = false;
            due = null;
            judged.stream().forEach(this::examine);
            if (due == null || isOverfull(judged)) {
                nothingDueMillis = millisAt(swarm.rounds());
            } else if (millisAt(swarm.rounds()) - nothingDueMillis > SLACK_MILLIS) {
                overdue = due;
            }
        }
    }

    /** An agent that cannot match its peers cannot know that it has every tombstone. */
    private boolean isOverfull(BitSet judged) {
        return Room.isOverfull(judged.stream().mapToObj(this::state).toList());
    }

    private State state(int index) {
        return Objects.requireNonNull(swarm.agent(index)).state();
    }

    private boolean isHeldBack(int index) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        return agent.roster().live() == 1
                || agent.roster().dead() > 0
                || !agent.awaited().isEmpty()
                || !agent.extension().allGroupsReachable();
    }

    private void examine(int index) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        long dueMillis = Math.max(
                heldBackMillis + ageMillis(agent) * 9 / 8,
                Room.isShort(agent.state()) ? 0 : crowdedMillis + FULL_MILLIS);
        if (agent.state().tombstones() == 0 || dueMillis + SLACK_MILLIS > millisAt(scenario.roundsMax())) {
            return;
        }
        agent.state().trie().forEach(entry -> {
            if (entry.isTombstone() && Version.millis(entry.version()) <= millisAt(calmRound + 1L)) {
                pending = true;
                if (dueMillis <= millisAt(swarm.rounds())) {
                    due = new Violation(
                            "tombstones are collected", swarm.rounds(), "agent " + index + " still has " + entry);
                }
            }
        });
    }

    /** Returns the age at which an agent has to collect a tombstone. */
    private long ageMillis(Agent agent) {
        State state = agent.state();
        long retention = settings.tombstoneNanos() / MILLI;
        if (Room.isShort(state)) {
            return settings.horizonNanos() == 0 ? retention : FULL_AGE_MILLIS;
        }
        if (state.limits().fill(state.tombstones(), 0) >= 1 / 4.0) {
            return retention;
        }
        if (settings.horizonNanos() > 0) {
            return settings.horizonNanos() / MILLI;
        }
        boolean awaitsLeaver = LeaveMarker.find(state) != null;
        return retention + (awaitsLeaver ? agent.settings().membership().forgetNanos() / MILLI : 0);
    }

    private long millisAt(long round) {
        return swarm.trueMillis() + (round - swarm.rounds()) * settings.intervalNanos() / MILLI;
    }

    /** Returns whether no tombstone is left that falls due within the run. */
    boolean isOver() {
        return !pending || overdue != null;
    }

    List<Violation> violations() {
        return overdue == null ? List.of() : List.of(overdue);
    }
}
