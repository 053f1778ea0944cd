package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.deletion.LeaveMarker;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.check.Room;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that tombstones are collected no sooner than room requires, and when they are due once faults and writes have ended. */
final class CollectionCheck {
    private static final long MILLI = 1_000_000L;

    /** The least age of a tombstone that a nearly full agent collects. */
    private static final long FULL_AGE_MILLIS = 60_000;

    /** Idle agents begin a round only every 8 s, and need one to notice that an absence has ended. */
    private static final long SLACK_MILLIS = 30_000;

    private static final int EVERY_ROUNDS = 10;

    private final Scenario scenario;
    private final Swarm swarm;
    private final GossipSettings settings;
    private final int calmRound;

    /** Whether watermarks come only from honest agents with right clocks. */
    private final boolean isFaithful;

    /** When an agent was last alone, or waited for an absent one. */
    private long heldBackMillis;

    /** When no tombstone was last due. A late write can make room short, and old tombstones due at once. */
    private long nothingDueMillis;

    /** The agents' states after the previous round, and the highest watermark so far. */
    private List<State> before = List.of();

    private long watermark;
    private @Nullable Violation needless;

    private boolean pending = true;
    private @Nullable Violation due;
    private @Nullable Violation overdue;

    CollectionCheck(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.settings = scenario.settings().gossip();
        this.calmRound = scenario.quiescentFrom();
        this.isFaithful = scenario.faults().stream()
                .noneMatch(fault -> fault instanceof Fault.Lie || fault instanceof Fault.Clock);
    }

    void check(BitSet judged) {
        checkHorizon();
        if (swarm.rounds() <= calmRound
                || swarm.isPartitioned()
                || judged.cardinality() == 1
                || judged.stream().anyMatch(this::isHeldBack)) {
            heldBackMillis = millisAt(swarm.rounds());
        }
        if (swarm.rounds() > calmRound && swarm.rounds() % EVERY_ROUNDS == 0 && overdue == null) {
            pending = false;
            due = null;
            judged.stream().forEach(this::examine);
            if (due == null) {
                nothingDueMillis = millisAt(swarm.rounds());
            } else if (millisAt(swarm.rounds()) - nothingDueMillis > SLACK_MILLIS) {
                overdue = due;
            }
        }
    }

    /** A watermark may be younger than the horizon only if that frees room at a lasting agent that can hold the values. */
    private void checkHorizon() {
        List<Agent> agents = IntStream.range(0, swarm.capacity())
                .mapToObj(swarm::agent)
                .filter(Objects::nonNull)
                .toList();
        long highest = agents.stream()
                .mapToLong(agent -> agent.state().watermark())
                .max()
                .orElse(0);
        boolean early = highest > watermark
                && swarm.trueMillis() - Version.millis(highest) < settings.horizonNanos() / MILLI / 2;
        List<Agent> lasting = IntStream.range(0, swarm.lasting())
                .mapToObj(swarm::agent)
                .filter(Objects::nonNull)
                .toList();
        if (early && needless == null && isFaithful && before.stream().noneMatch(state -> freesRoom(state, lasting))) {
            needless = new Violation(
                    "the horizon shrinks only for room",
                    swarm.rounds(),
                    "the watermark rose to " + Version.text(highest));
        }
        watermark = Math.max(watermark, highest);
        before = agents.stream().map(Agent::gossipedState).toList();
    }

    /** The share is less than the sixteenth that is promised, because entries may have arrived within the round. */
    private static boolean freesRoom(State state, List<Agent> agents) {
        int entries = state.tombstones();
        long bytes = state.tombstoneBytes();
        for (Entry entry : state.trie()) {
            if (ExpiryRecord.isSpent(entry, 0)) { // it and its key may have ended with their owner
                entries += 2;
                bytes += 2L * entry.accountedLength();
            }
        }
        for (Agent agent : agents) {
            for (Limits limits :
                    List.of(agent.capacity(), agent.state().limits().room())) {
                if (limits.fill(entries, bytes) >= 1 / 32.0
                        && limits.fill(state.size() - entries, state.bytes() - bytes) <= 1) {
                    return true;
                }
            }
        }
        return false;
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
        long dueMillis = heldBackMillis + ageMillis(agent) * 9 / 8;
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
        double share =
                Room.holdsValues(agent.capacity(), state) ? agent.capacity().fill(state.tombstones(), 0) : 0;
        if (share >= 1 / 16.0 && Room.isShort(agent)) {
            return settings.horizonNanos() == 0 ? retention : FULL_AGE_MILLIS;
        }
        if (share >= 1 / 4.0) {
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
        return Stream.of(overdue, needless).filter(Objects::nonNull).toList();
    }
}
