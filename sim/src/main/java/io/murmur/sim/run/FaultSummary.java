package io.murmur.sim.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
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
@JsonPropertyOrder({"cutOff", "flood", "jobs", "unrecovered", "summary", "lost", "limits", "lies", "refused"})
public record FaultSummary(
        String summary,
        @JsonProperty("faults") List<Incident> incidents,
        @JsonIgnore long written,
        @JsonProperty("writesLost") long lost,
        @JsonProperty("liesTold") long lies,
        @JsonProperty("liesRefused") long refused,
        List<Limit> limits,
        @Nullable String unrecovered,
        @JsonInclude(NON_NULL) @Nullable TimeCutOff cutOff,
        @JsonInclude(NON_NULL) @Nullable JobSummary jobs,
        @JsonInclude(NON_NULL) @Nullable FloodSummary flood) {
    public FaultSummary {
        incidents = List.copyOf(incidents);
    }
}
