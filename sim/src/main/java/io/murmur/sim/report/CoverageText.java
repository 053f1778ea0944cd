package io.murmur.sim.report;

import io.murmur.sim.check.Coverage;
import io.murmur.sim.run.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Says what the checks of a run have covered, in the terminal and in the report. */
final class CoverageText {
    private CoverageText() {}

    static String of(Result result) {
        Coverage coverage = result.coverage();
        Coverage.Parts sample = coverage.sample();
        String start =
                "Invariants were checked in every round (" + ResultTable.whole((double) coverage.rounds()) + "), on ";
        if (sample == null) {
            return start + "all agents.";
        }
        List<String> parts = new ArrayList<>(List.of("evenly spaced agents"));
        if (sample.wholeGroups() > 0) {
            parts.add(FaultDescriptions.plural(sample.wholeGroups(), "whole group"));
            parts.add(FaultDescriptions.plural(sample.leaders(), "leader"));
        }
        if (sample.touchedByFaults() > 0) {
            parts.add(FaultDescriptions.plural(sample.touchedByFaults(), "agent") + " that faults touched");
        }
        return String.format(
                Locale.ROOT,
                "%sa sample of %,d of %,d agents:%n  %s.",
                start,
                coverage.agents(),
                result.places(),
                String.join(", ", parts));
    }
}
