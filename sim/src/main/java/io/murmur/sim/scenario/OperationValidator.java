package io.murmur.sim.scenario;

import java.util.ArrayList;
import java.util.List;

/** Finds the operations that cannot run, or whose expectations have nothing to check. */
final class OperationValidator {
    private final Scenario scenario;
    private final List<String> problems = new ArrayList<>();

    private OperationValidator(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns a message for each problem. */
    static List<String> problems(Scenario scenario) {
        OperationValidator validator = new OperationValidator(scenario);
        for (int i = 0; i < scenario.operations().size(); i++) {
            validator.check("operations[" + i + "] ", scenario.operations().get(i));
        }
        for (Fault fault : scenario.faults()) {
            if (fault instanceof Fault.Crash crash
                    && crash.of().needsWatch()
                    && !validator.isWatched("", crash.from())) {
                validator.problems.add("a crash of a watched instance needs an earlier lookup with watch: true");
            }
        }
        return validator.problems;
    }

    private void check(String name, Operation operation) {
        int last =
                operation.at().getLast() + (operation instanceof Operation.Measure measure ? measure.rounds() - 1 : 0);
        require(
                last < scenario.roundsMax(),
                name + "needs round " + last + ", but the run ends at round " + scenario.roundsMax() + " (roundsMax)");
        switch (operation) {
            case Operation.Gather gather -> {
                checkExpected(name, gather.expect(), false);
                if (gather instanceof Operation.Aggregate aggregate) {
                    checkReading(name, aggregate.reading());
                }
                Workload workload = scenario.workload();
                require(
                        !(gather instanceof Operation.Count)
                                || (workload.perRound() > 0
                                        && workload.from() <= gather.at().getFirst()),
                        name + "counts the holders of the workload's first write, but nothing is written by then");
            }
            case Operation.Lookup lookup -> checkExpected(name, lookup.expect(), lookup.watch());
            case Operation.Register register -> {
                checkExpected(name, register.expect(), false);
                require(
                        register.expect().equals(Operation.Expected.NOTHING)
                                || isWatched(register.service(), register.at().getFirst()),
                        name + "has nothing to expect: no earlier lookup watches " + register.service());
            }
            case Operation.Keys keys -> require(keys.share() > 0, name + "changes no agent's keys: give it a share");
            case Operation.Rotate rotate -> checkExpected(name, rotate.expect(), false);
            case Operation.Publish publish -> {
                checkExpected(name, publish.expect(), false);
                checkReading(name, publish.reading());
                require(
                        scenario.operations().stream()
                                .noneMatch(other -> other instanceof Operation.Publish rival
                                        && rival.reading() == publish.reading()
                                        && !rival.with().equals(publish.with())),
                        name + "defines reading " + publish.reading() + " differently from another publish");
            }
            case Operation.Report report -> {
                checkReading(name, 0);
                require(report.share() > 0, name + "changes no agent's readings: give it a share");
            }
            case Operation.Census census -> {
                checkExpected(name, census.expect(), false);
                require(
                        scenario.operations().stream()
                                .noneMatch(other ->
                                        other instanceof Operation.Census rival && rival.bls() != census.bls()),
                        name + "differs from another census in bls, but they share one roll");
            }
            case Operation.Rollup rollup -> checkRollup(name, rollup);
            case Operation.Measure _ -> {}
        }
    }

    private void checkRollup(String name, Operation.Rollup rollup) {
        checkExpected(name, rollup.expect(), false);
        long rollups = scenario.operations().stream()
                .filter(Operation.Rollup.class::isInstance)
                .count();
        require(
                rollups == 1 && rollup.at().size() == 1,
                name + "is one of several rollups, but agents have only one set of metrics");
    }

    private void checkReading(String name, int reading) {
        require(reading < scenario.facts().readings(), name + "needs facts.readings to be at least " + (reading + 1));
    }

    private void checkExpected(String name, Operation.Expected expected, boolean watches) {
        require(
                watches || (expected.goneWithinMillis() == 0 && expected.groupGoneWithinMillis() == 0),
                name + "expects instances to go, which only a lookup with watch: true can see");
    }

    /** Returns whether a watch of a service, or of any if the name is empty, starts before a round. */
    private boolean isWatched(String service, int round) {
        return scenario.operations().stream()
                .anyMatch(operation -> operation instanceof Operation.Lookup lookup
                        && lookup.watch()
                        && lookup.at().getFirst() < round
                        && (service.isEmpty() || service.equals(lookup.service())));
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            problems.add(problem);
        }
    }
}
