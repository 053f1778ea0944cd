package io.murmur.sim.run;

import io.murmur.sim.audit.Limit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a run's faults and writes.
 *
 * @param summary the scenario's own summary; may be empty
 * @param incidents the injected faults, in scenario order
 * @param written the number of entries that agents accepted
 * @param lost how many of those no live agent had at the end
 * @param lies the number of forgeries that Byzantine agents sent
 * @param refused the number of forgeries that agents rejected
 * @param limits the limits of the guarantees that cost a write or a deletion, if the scenario expects {@code dataIsSafe}
 * @param unrecovered what was still wrong, if the swarm had not recovered by {@code roundsMax}
 * @param cutOff null in a flat swarm
 * @param jobs null if the scenario has none
 * @param flood null if the scenario has none
 */
public record FaultSummary(
        String summary,
        List<Incident> incidents,
        long written,
        long lost,
        long lies,
        long refused,
        List<Limit> limits,
        @Nullable String unrecovered,
        @Nullable TimeCutOff cutOff,
        @Nullable JobSummary jobs,
        @Nullable FloodSummary flood) {
    public FaultSummary {
        incidents = List.copyOf(incidents);
    }
}
