package io.murmur.sim.run;

import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Measures the recovery time after each fault. The swarm has recovered when every live agent has all writes from before
 * the fault ended, and an accurate roster, and the leader of a tree counts all of them.
 */
final class Recovery {
    static final String RECOVERED = "recoveredWithinRounds";
    /** In larger swarms, measuring would take longer than simulating. */
    private static final int CAPACITY_MAX = 100_000;

    private final List<Fault> faults;
    private final int within;
    private final Swarm swarm;
    private final MembershipChecks memberships;
    private final UpdateTracker tracker;
    private final long[] recovered;
    private final boolean measured;

    Recovery(Scenario scenario, Swarm swarm, MembershipChecks memberships, UpdateTracker tracker) {
        this.faults = scenario.faults();
        this.within = scenario.expectations().recoveredWithinRounds();
        this.swarm = swarm;
        this.memberships = memberships;
        this.tracker = tracker;
        this.measured = within > 0 || scenario.places() <= CAPACITY_MAX;
        recovered = new long[faults.size()];
        Arrays.setAll(recovered, number -> faults.get(number).isPermanent() ? 0 : -1);
    }

    /** Checks for recovery after a round. */
    void check(FaultInjector injector) {
        long round = swarm.rounds();
        List<Integer> open = new ArrayList<>();
        for (int number = 0; measured && number < recovered.length; number++) {
            if (recovered[number] < 0 && round > faults.get(number).recoveryStart()) {
                open.add(number);
            }
        }
        if (open.isEmpty() || !memberships.allKnown() || !memberships.deadKnown(List.copyOf(injector.crashed()))) {
            return;
        }
        if (swarm.allHonest() && !new TreeChecks(swarm).isCounted()) { // liars may falsify their part of a count
            return;
        }
        long heldBefore = tracker.heldBefore(swarm);
        for (int number : open) {
            int over = faults.get(number).recoveryStart();
            if (over <= heldBefore) {
                recovered[number] = round - over;
            }
        }
    }

    /** Returns whether the scenario's recovery expectation, if any, has nothing left to wait for. */
    boolean over() {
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
    List<Incident> incidents(FaultInjector injector, boolean isTimeUp) {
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
    List<Violation> violations() {
        List<Violation> late = new ArrayList<>();
        for (int number = 0; within > 0 && number < recovered.length; number++) {
            if (recovered[number] < 0 || recovered[number] > within) {
                String what = "fault " + number + " ended in round "
                        + faults.get(number).recoveryStart() + ", and the swarm "
                        + (recovered[number] < 0
                                ? "never got over it"
                                : "got over it after " + recovered[number] + " rounds, not " + within);
                late.add(new Violation(RECOVERED, swarm.rounds(), what));
            }
        }
        return late;
    }
}
