package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an agent turns ready only with the eager values of its entries, if it has room, and a ready peer has
 * stored them since before it started. An agent that a fault has hindered may stop waiting.
 */
final class ReadyValuesCheck {
    private final Swarm swarm;
    private final Processes processes;
    private final ValueLog values;
    private @Nullable Violation violation;

    ReadyValuesCheck(Swarm swarm, Processes processes, ValueLog values) {
        this.swarm = swarm;
        this.processes = processes;
        this.values = values;
    }

    void check() {
        if (!values.all().isEmpty() && swarm.allHonest()) {
            processes.justReady().forEach(this::check);
        }
    }

    private void check(int index) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        long start = processes.startRound(index);
        boolean alone = !agent.roster()
                .any(member -> member.id() != agent.id() && member.status().live());
        if (violation != null
                || alone
                || processes.hinderedRound() >= start - processes.rounds(Absences.MARGIN_MILLIS)) {
            return;
        }
        long free = LargeValues.freeBytes(swarm, index);
        for (ValueLog.Value value : values.all()) {
            Entry entry = value.copies.entry;
            if (value.copies.holders.get(index)
                    && !value.isAt(index)
                    && LargeValues.isEager(swarm, entry)
                    && entry.referenceBytes() <= free
                    && !agent.expiries().isExpired(entry)
                    && isServed(value, start)) {
                violation = new Violation(
                        "ready includes large values",
                        swarm.rounds(),
                        "agent " + index + " is ready without the value of " + entry);
            }
        }
    }

    private boolean isServed(ValueLog.Value value, long sinceRound) {
        return processes
                .staying()
                .anyMatch(peer -> processes.wasReadyBefore(peer, sinceRound)
                        && value.isAtSince(peer, sinceRound)
                        && value.copies.holders.get(peer));
    }

    List<Violation> violations() {
        return violation == null ? List.of() : List.of(violation);
    }
}
