package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The section {@code faults} of a scenario that is being drawn. Further keys and their values alternate. */
final class FaultList {
    private final List<Map<String, Object>> faults = new ArrayList<>();
    private int end;

    void at(String kind, int round, Object... more) {
        add(keys("kind", kind, "at", round), round + 1, more);
    }

    void during(String kind, int from, int to, Object... more) {
        add(keys("kind", kind, "from", from, "to", to), to, more);
    }

    private void add(Map<String, Object> fault, int to, Object... more) {
        fault.putAll(keys(more));
        faults.add(fault);
        end = Math.max(end, to);
    }

    List<Map<String, Object>> list() {
        return faults;
    }

    /** Returns the first round after all faults. */
    int end() {
        return end;
    }
}
