package io.murmur.sim.operation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.murmur.sim.footprint.Footprint;
import java.util.List;

/** The results of a scenario's operations, in the order in which they started. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record OperationSummary(@JsonProperty("operations") List<OperationResult> results, List<Footprint> footprints) {
    /** The summary of a scenario without operations. */
    public static final OperationSummary NONE = new OperationSummary(List.of(), List.of());

    public OperationSummary {
        results = List.copyOf(results);
        footprints = List.copyOf(footprints);
    }
}
