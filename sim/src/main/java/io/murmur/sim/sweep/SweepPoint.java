package io.murmur.sim.sweep;

import io.murmur.telemetry.vocabulary.Build;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A combination of values, and what its runs showed.
 *
 * @param values by the names of their options
 */
public record SweepPoint(Map<String, String> values, Experiment experiment, List<FinishedRun> runs) {
    /** The figure that says whether all that was expected of a run held: 1, or else 0. */
    public static final String HELD = "held";

    /** Returns a short name of everything that decides what happens in this build, but the seed. */
    String subject() {
        String whole = Build.VERSION + " " + RunningCode.MARK + " " + experiment.subject();
        return UUID.nameUUIDFromBytes(whole.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the estimate of each figure that at least one run has. */
    public Map<String, Estimate> estimates() {
        Map<String, List<Double>> figures = new LinkedHashMap<>();
        runs.forEach(run -> run.figures()
                .forEach((name, value) ->
                        figures.computeIfAbsent(name, _ -> new ArrayList<>()).add(value)));
        Map<String, Estimate> estimates = new LinkedHashMap<>();
        figures.forEach((name, values) ->
                estimates.put(name, name.equals(HELD) ? Estimate.ofShare(values) : Estimate.of(values)));
        return estimates;
    }
}
