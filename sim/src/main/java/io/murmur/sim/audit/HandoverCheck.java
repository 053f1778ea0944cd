package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles.Router;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Checks each agent that has left: it must have reported every write that only it has, and may report one only if no
 * peer could take it in time.
 */
final class HandoverCheck {
    /** The time that a handover may take besides the transfer of large values. */
    private static final long SETUP_MILLIS = 20_000;

    /** The rate that a transfer must reach, in bytes a second: a window of fragments in each round trip of 250 ms. */
    private static final long RATE = 32_000;

    private final Swarm swarm;
    private final Processes processes;
    private final EntryLog log;
    private final Map<String, Violation> violations = new TreeMap<>();

    private final Map<Integer, Report> reports = new TreeMap<>();

    private record Report(long round, List<Entry> atRisk) {}

    HandoverCheck(Swarm swarm, Processes processes, EntryLog log) {
        this.log = log;
        this.swarm = swarm;
        this.processes = processes;
    }

    /** Records the entries that an agent has reported. Call it for all that left in a round, before their checks. */
    void onLeft(int leaver, List<Entry> atRisk) {
        reports.put(leaver, new Report(swarm.rounds(), atRisk));
    }

    /** @param writes the current writes whose entries the agent has */
    void check(int leaver, List<Copies> writes) {
        List<Entry> atRisk = Objects.requireNonNull(reports.get(leaver)).atRisk();
        long bytes = writes.stream()
                .filter(write -> write.value != null && write.value.isAt(leaver) && !hasOtherValue(write.value, leaver))
                .mapToLong(write -> write.entry.referenceBytes())
                .sum();
        for (Copies write : writes) {
            if (atRisk.stream().anyMatch(entry -> entry.key().equals(write.entry.key()))) {
                checkReport(leaver, write, SETUP_MILLIS + 1_000 * bytes / RATE);
            } else if (!hasOtherEntry(write, leaver) && !isReportedByAnother(write, leaver)) {
                add("a leaving agent hands over", leaver, "has left silently with the only copy of " + write.entry);
            } else if (write.value != null && write.value.isAt(leaver) && !hasOtherValue(write.value, leaver)) {
                add("a leaving agent hands over", leaver, "has left silently with the only value of " + write.entry);
            }
        }
    }

    /** An agent can still receive an entry while it leaves. It confirms none, so a sender that leaves too reports it. */
    private boolean isReportedByAnother(Copies write, int leaver) {
        return reports.values().stream()
                .anyMatch(
                        report -> report.round >= processes.leaveRound(leaver) && report.atRisk.contains(write.entry));
    }

    private boolean hasOtherEntry(Copies write, int leaver) {
        if (write.entry.isTombstone() && processes.present().noneMatch(peer -> hasOlderValue(peer, write.entry))) {
            return true; // it has nothing left to delete
        }
        if (write.author == leaver && write.write != null) {
            return log.wasSaved(write, peer -> peer != leaver);
        }
        return processes.present().anyMatch(write.holders::get)
                || goneSince(leaver).anyMatch(write.reached::get);
    }

    private boolean hasOlderValue(int index, Entry tombstone) {
        Entry held = agent(index).state().get(tombstone.key());
        return held != null && !held.isTombstone() && tombstone.supersedes(held);
    }

    private boolean hasOtherValue(ValueLog.Value value, int leaver) {
        return processes.present().anyMatch(value::isAt) || goneSince(leaver).anyMatch(value::wasEverAt);
    }

    /**
     * Returns the agents that may have confirmed a copy to a leaving one before they were killed, or before they began to
     * leave too. The copy was then theirs to hand over.
     */
    private IntStream goneSince(int leaver) {
        long began = processes.leaveRound(leaver);
        return IntStream.range(0, swarm.capacity())
                .filter(index -> index != leaver)
                .filter(index -> processes.wasKilledSince(index, began) || processes.beganToLeaveAfter(index, began));
    }

    private void checkReport(int leaver, Copies write, long neededMillis) {
        long began = processes.leaveRound(leaver);
        long deadline = began + processes.rounds(Swarm.DRAIN_NANOS / 1_000_000);
        long calm = processes.hinderedRound() + processes.rounds(Absences.MARGIN_MILLIS);
        if (calm > swarm.rounds() || deadline - Math.max(began, calm) < processes.rounds(neededMillis)) {
            return;
        }
        processes
                .staying()
                .filter(peer -> processes.wasReadyBefore(peer, began) && swarm.shareKey(leaver, peer))
                .filter(peer -> isInReach(leaver, peer))
                .filter(peer -> !Swarm.isEphemeral(agent(peer)) && !swarm.isDiskFull(peer) && hasRoom(peer, write))
                .findFirst()
                .ifPresent(peer -> add(
                        "a handover succeeds",
                        leaver,
                        "has reported " + write.entry + " at risk, although agent " + peer + " has room"));
    }

    /** A peer behind NAT needs a relay that stays, which then counts itself. One that has moved may not be found. */
    private boolean isInReach(int leaver, int peer) {
        NetworkConditions network = swarm.plan().conditions();
        Router router = network.obstacles().router(network.seed(), peer);
        Address address = swarm.population().currentAddress(peer);
        return (router == Router.NONE || router == Router.FORWARDS_PORT)
                && (!swarm.population().anyMoved()
                        || agent(leaver).roster().any(member -> member.address().equals(address)));
    }

    private boolean hasRoom(int peer, Copies write) {
        State state = agent(peer).state();
        boolean forEntry = write.holders.get(peer) || state.limits().room().fill(state.size(), state.bytes()) < 7 / 8.0;
        return forEntry
                && (write.value == null
                        || write.value.isAt(peer)
                        || write.entry.referenceBytes() <= LargeValues.freeBytes(swarm, peer));
    }

    private Agent agent(int index) {
        return Objects.requireNonNull(swarm.agent(index));
    }

    private void add(String rule, int leaver, String what) {
        violations.putIfAbsent(rule, new Violation(rule, swarm.rounds(), "agent " + leaver + " " + what));
    }

    Collection<Violation> violations() {
        return violations.values();
    }
}
