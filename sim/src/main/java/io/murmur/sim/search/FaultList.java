package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The section {@code faults} of a scenario that is being drawn. Further keys and their values alternate. */
final class FaultList {
    private final List<Map<String, Object>> faults = new ArrayList<>();
    private int end;

    Map<String, Object> at(String kind, int round, Object... more) {
        return add(keys("kind", kind, "at", round), round + 1, more);
    }

    Map<String, Object> during(String kind, int from, int to, Object... more) {
        return add(keys("kind", kind, "from", from, "to", to), to, more);
    }

    /** Returns the fault, to which the caller may add keys. */
    Map<String, Object> add(Map<String, Object> fault, int to, Object... more) {
        fault.putAll(keys(more));
        faults.add(fault);
        extendTo(to);
        return fault;
    }

    /** Postpones {@link #end} to a round. */
    void extendTo(int round) {
        end = Math.max(end, round);
    }

    List<Map<String, Object>> list() {
        return faults;
    }

    /** Returns the first round after all faults, unless it was postponed. */
    int end() {
        return end;
    }
}
