package io.murmur.sim.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Invariant 7, in a tree: no two agents act as leader of the same group at the same time. */
public final class SingleLeaderChecker implements Checker {
    private final ViolationLog findings = new ViolationLog("at most one leader");

    @Override
    public String invariant() {
        return findings.invariant();
    }

    @Override
    public void check(ObservedSwarm view) {
        Map<Long, Integer> leaders = new HashMap<>();
        for (int agent = 0; agent < view.capacity(); agent++) {
            for (long group : view.led(agent)) {
                Integer other = leaders.putIfAbsent(group, agent);
                if (other != null) {
                    String what = "agents " + other + " and " + agent + " both act as leaders of group ";
                    findings.add(view.round(), what + Long.toHexString(group));
                }
            }
        }
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}
