package io.murmur.sim.run;

import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the recovery time after each fault. The swarm has recovered when every live agent has all writes from before
 * the fault ended, and an accurate roster, and the leader of a tree counts all of them.
 */
final class Recovery implements Expectation {
    static final String RECOVERED = "recoveredWithinRounds";
    /** A larger swarm takes minutes to recover, so its run waits only if the scenario expects that. */
    private static final int CAPACITY_MAX = 100_000;

    private final List<Fault> faults;
    private final int within;
    private final Swarm swarm;
    private final FaultInjector injector;
    private final Verdict verdict;
    private final UpdateTracker tracker;
    private final long[] recovered;
    private final boolean measured;
    /** What was wrong when each fault's time was up. */
    private final Map<Integer, String> overdue = new HashMap<>();

    Recovery(Scenario scenario, Swarm swarm, FaultInjector injector, Symptom.Source symptoms, UpdateTracker tracker) {
        this.faults = scenario.faults();
        this.within = scenario.expectations().recoveredWithinRounds();
        this.swarm = swarm;
        this.injector = injector;
        this.verdict = new Verdict(scenario, swarm, symptoms);
        this.tracker = tracker;
        this.measured = within > 0 || scenario.capacity() <= CAPACITY_MAX;
        recovered = new long[faults.size()];
        Arrays.setAll(recovered, number -> faults.get(number).isPermanent() ? 0 : -1);
    }

    @Override
    public void check() {
        long round = swarm.rounds();
        List<Integer> open = new ArrayList<>();
        for (int number = 0; measured && number < recovered.length; number++) {
            if (recovered[number] < 0 && round > faults.get(number).recoveryStart()) {
                open.add(number);
            }
        }
        if (open.stream().anyMatch(number -> round == faults.get(number).recoveryStart() + 1L)) {
            verdict.restart();
        }
        long heldBefore = !open.isEmpty() && verdict.check() ? tracker.heldBefore(swarm) : -1;
        for (int number : open) {
            int over = faults.get(number).recoveryStart();
            if (over <= heldBefore) {
                recovered[number] = round - over;
            } else if (round - over == within) {
                overdue.put(number, trouble(number));
            }
        }
    }

    private String trouble(int number) {
        int over = faults.get(number).recoveryStart();
        if (swarm.rounds() <= over) {
            return "the run ended before the fault did";
        }
        Symptom behind = Symptom.of("agents that lack an earlier write", () -> tracker.lacking(swarm, over));
        return behind.isPresent() ? behind.describe() : verdict.describe();
    }

    /** Returns why the swarm has not recovered from an injected fault, or null if that is not known to be so. */
    @Nullable
    String unrecovered(boolean isTimeUp) {
        return IntStream.range(0, measured && isTimeUp ? recovered.length : 0)
                .filter(number -> recovered[number] < 0 && faults.get(number).from() < swarm.rounds())
                .mapToObj(this::trouble)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the scenario's recovery expectation, if any, has nothing left to wait for. */
    @Override
    public boolean isOver() {
        return within == 0 || Arrays.stream(recovered).allMatch(rounds -> rounds >= 0);
    }

    /** Returns whether recovery is being measured and is still incomplete. */
    boolean isPending() {
        return measured && Arrays.stream(recovered).anyMatch(rounds -> rounds < 0);
    }

    /**
     * Returns the injected faults, with the number of agents that each affected.
     *
     * @param isTimeUp whether the run has reached its round limit
     */
    List<Incident> incidents(boolean isTimeUp) {
        long unseen = measured && isTimeUp ? Incident.NOT_RECOVERED : Incident.NOT_MEASURED;
        List<Incident> incidents = new ArrayList<>();
        for (int number = 0; number < recovered.length; number++) {
            if (faults.get(number).from() < swarm.rounds()) {
                long observed = recovered[number] < 0 ? unseen : recovered[number];
                long rounds = faults.get(number).isPermanent() ? Incident.NOT_MEASURED : observed;
                incidents.add(new Incident(faults.get(number), injector.hit(number), rounds));
            }
        }
        return incidents;
    }

    /** Returns the faults from which the swarm did not recover in the expected time. */
    @Override
    public List<Violation> violations() {
        List<Violation> late = new ArrayList<>();
        for (int number = 0; within > 0 && number < recovered.length; number++) {
            if (recovered[number] < 0 || recovered[number] > within) {
                String what = "fault " + number + " ended in round "
                        + faults.get(number).recoveryStart() + ", and the swarm "
                        + (recovered[number] < 0
                                ? "did not recover; " + trouble(number)
                                : "recovered after " + recovered[number] + " rounds, not " + within + "; "
                                        + overdue.get(number));
                late.add(new Violation(RECOVERED, swarm.rounds(), what));
            }
        }
        return late;
    }
}
