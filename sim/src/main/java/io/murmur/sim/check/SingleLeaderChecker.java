package io.murmur.sim.check;

import io.murmur.sim.engine.Tenure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Invariant 7, in a tree: no two agents act as leader of the same group at the same time. */
public final class SingleLeaderChecker extends Checker {

    public SingleLeaderChecker() {
        super("at most one leader");
    }

    @Override
    public void check(ObservedSwarm view) {
        Map<Long, Integer> leaders = new HashMap<>();
        for (int slot = 0; slot < view.slots(); slot++) {
            int agent = view.agentAt(slot);
            for (long group : view.led(agent)) {
                Integer other = leaders.putIfAbsent(group, agent);
                if (other != null) {
                    reportBoth(view, other, agent, group);
                }
            }
        }
        checkTenures(view);
    }

    /** Finds the overlaps that begin and end within a round. */
    private void checkTenures(ObservedSwarm view) {
        List<Tenure> tenures = new ArrayList<>(view.takeTenures());
        tenures.sort(Comparator.comparingLong(Tenure::fromNanos).thenComparingLong(Tenure::untilNanos));
        Map<Long, Tenure> latest = new HashMap<>();
        for (Tenure tenure : tenures) {
            Tenure before = latest.put(tenure.group(), tenure);
            if (before != null && tenure.fromNanos() < before.untilNanos()) {
                reportBoth(view, before.agent(), tenure.agent(), tenure.group());
            }
        }
    }

    private void reportBoth(ObservedSwarm view, int one, int other, long group) {
        String what = "agents " + one + " and " + other + " both act as leaders of group ";
        report(view, what + Long.toHexString(group));
    }
}
