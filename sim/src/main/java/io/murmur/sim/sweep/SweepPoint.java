package io.murmur.sim.sweep;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A combination of values and its finished runs.
 *
 * @param values the values by the name of their axis
 * @param subject a hash of the build and of everything else that determines the outcome, except the seed
 * @param runs in the order of their seeds, because a floating-point sum depends on the order
 */
public record SweepPoint(Map<String, String> values, String subject, List<FinishedRun> runs) {
    /** The name of the figure that is 1 if a run passed, and 0 otherwise. */
    public static final String HELD = "held";

    /** Ends the name of a total, which is 0 in a run that lacks it. */
    public static final String SUM = ".sum";

    /** Ends the name of a number of samples, which is 0 in a run that lacks it. */
    public static final String COUNT = ".count";

    static boolean isTotal(String figure) {
        return figure.endsWith(SUM) || figure.endsWith(COUNT);
    }

    /** Returns the estimate of each figure that at least one run has. */
    public Map<String, Estimate> estimates() {
        Map<String, List<Double>> figures = new LinkedHashMap<>();
        runs.forEach(run -> run.figures()
                .forEach((name, value) ->
                        figures.computeIfAbsent(name, _ -> new ArrayList<>()).add(value)));
        figures.forEach((name, values) -> {
            if (isTotal(name)) {
                values.addAll(Collections.nCopies(runs.size() - values.size(), 0.0));
            }
        });
        Map<String, Estimate> estimates = new LinkedHashMap<>();
        figures.forEach((name, values) ->
                estimates.put(name, name.equals(HELD) ? Estimate.ofProportion(values) : Estimate.of(values)));
        return estimates;
    }
}
