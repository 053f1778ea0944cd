package io.murmur.sim.operation;

import io.murmur.sim.footprint.Footprint;
import java.util.List;

/** The results of a scenario's operations, in the order in which they started. */
public record OperationSummary(List<OperationResult> results, List<Footprint> footprints) {
    /** The summary of a scenario without operations. */
    public static final OperationSummary NONE = new OperationSummary(List.of(), List.of());

    public OperationSummary {
        results = List.copyOf(results);
        footprints = List.copyOf(footprints);
    }
}
