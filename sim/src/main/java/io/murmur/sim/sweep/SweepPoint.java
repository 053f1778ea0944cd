package io.murmur.sim.sweep;

import io.murmur.telemetry.vocabulary.Build;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A combination of values and its finished runs.
 *
 * @param values the values by option name
 */
public record SweepPoint(Map<String, String> values, Experiment experiment, List<FinishedRun> runs) {
    /** The name of the figure that is 1 if a run passed, and 0 otherwise. */
    public static final String HELD = "held";

    /** Returns a hash of the build and of everything else that determines the outcome, except the seed. */
    String subject() {
        String description = Build.VERSION + " " + BuildFingerprint.CHECKSUM + " " + experiment.subject();
        return UUID.nameUUIDFromBytes(description.getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns the estimate of each figure that at least one run has. */
    public Map<String, Estimate> estimates() {
        Map<String, List<Double>> figures = new LinkedHashMap<>();
        runs.forEach(run -> run.figures()
                .forEach((name, value) ->
                        figures.computeIfAbsent(name, _ -> new ArrayList<>()).add(value)));
        Map<String, Estimate> estimates = new LinkedHashMap<>();
        figures.forEach((name, values) ->
                estimates.put(name, name.equals(HELD) ? Estimate.ofProportion(values) : Estimate.of(values)));
        return estimates;
    }
}
