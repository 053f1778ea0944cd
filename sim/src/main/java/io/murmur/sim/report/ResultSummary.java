package io.murmur.sim.report;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Result;
import java.util.List;

/** The first line of a report: whether the runs passed, and how long their writes took. */
final class ResultSummary {
    private ResultSummary() {}

    static String of(Result result) {
        if (!result.passed()) {
            return "Failed: " + result.violations().getFirst();
        }
        if (result.aftermath().unrecovered() != null) {
            return "Passed, but the swarm had not recovered when the run ended.";
        }
        if (!ResultTable.wrote(result)) {
            return "Passed.";
        }
        if (result.rounds().p100() < 0) {
            return "Passed, but not every write had reached all agents when the run ended.";
        }
        String time = result.timing() == TimingKind.LOCKSTEP
                ? FaultDescriptions.plural((int) result.rounds().p100(), "round")
                : ResultTable.millis(result.nanos().p100());
        return "Passed: " + (result.updates().count() > 1 ? "the slowest write" : "the write")
                + " reached all agents in " + time + ".";
    }

    static String of(List<Result> results) {
        long failed = results.stream().filter(result -> !result.passed()).count();
        String runs = FaultDescriptions.plural(results.size(), "run");
        return failed == 0 ? "Passed: " + runs + "." : "Failed: " + failed + " of " + runs + ".";
    }
}
