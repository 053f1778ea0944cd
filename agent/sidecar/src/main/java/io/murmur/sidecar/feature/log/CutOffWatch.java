package io.murmur.sidecar.feature.log;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;

/** Raises {@link Trouble#ISOLATED} while none of the agent's known members responds. */
final class CutOffWatch {
    /** Consecutive one-second ticks before the trouble. A short outage raises none. */
    static final int TICKS_MIN = 5;

    private final Troubles troubles;
    private long ticks;

    CutOffWatch(Troubles troubles) {
        this.troubles = troubles;
    }

    void tick(View view) {
        if (view.lifecycle() != Lifecycle.READY) {
            ticks = 0; // still joining, or leaving
        } else if (!isAlone(view)) {
            ticks = 0;
            troubles.clear(
                    Trouble.ISOLATED, "this agent has reconnected to the swarm, or waits for no member any more");
        } else if (++ticks >= TICKS_MIN) {
            troubles.raise(
                    Trouble.ISOLATED,
                    "this agent is cut off from the swarm: no other member responds; check the network"
                            + (view.roster().ephemeral() > 0
                                    ? ", and that the servers run"
                                    : ", or run `murmur forget MEMBER` for each that is gone for good"));
        }
    }

    private static boolean isAlone(View view) {
        TreeView tree = view.tree();
        return view.roster().live() <= 1 && view.roster().dead() > 0 && (tree == null || tree.reach() < 1);
    }
}
