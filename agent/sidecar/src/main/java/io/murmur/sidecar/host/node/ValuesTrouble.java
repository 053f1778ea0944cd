package io.murmur.sidecar.host.node;

import io.murmur.protocol.gossip.MissingValues;
import io.murmur.sidecar.os.health.Trouble;
import java.util.ArrayList;
import java.util.List;

/** Raises {@link Trouble#VALUES} while an agent lacks large values that waiting alone may not bring. */
public final class ValuesTrouble {
    private ValuesTrouble() {}

    /** Called periodically. The reason names no key, because anybody may read an agent's health. */
    public static void check(Node node) {
        MissingValues missing = node.view().missing();
        if (missing.overdue() == 0) {
            node.troubles().clear(Trouble.VALUES, "no large value is overdue any more");
            return;
        }
        List<String> reasons = new ArrayList<>();
        if (missing.unavailable() > 0) {
            reasons.add(
                    values(missing.unavailable()) + " that no reachable agent supplies: bring back an agent that has"
                            + " them, or write or delete their keys");
        }
        if (missing.unfit() > 0) {
            reasons.add(values(missing.unfit()) + " for which it has no room, so reads fetch them from other agents:"
                    + " raise its heap (-Xmx) and limits.contents, or delete large values");
        }
        node.troubles().raise(Trouble.VALUES, "the agent lacks " + String.join("; and ", reasons));
    }

    private static String values(int count) {
        return count + (count == 1 ? " large value" : " large values");
    }
}
