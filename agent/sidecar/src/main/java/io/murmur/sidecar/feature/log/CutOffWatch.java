package io.murmur.sidecar.feature.log;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.host.node.View;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Detects that an agent is cut off: none of its known members responds. */
final class CutOffWatch {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.log.CutOffWatch");

    /**
     * Consecutive one-second ticks before the warning. A new leader is elected and known everywhere within a few
     * seconds.
     */
    static final int TICKS_MIN = 5;

    private int ticks;

    /** Logs one line when the agent becomes cut off, and one when it reconnects. */
    void tick(View view) {
        if (view.lifecycle() != Lifecycle.READY) {
            ticks = 0; // still joining, or leaving
            return;
        }
        String reason = reason(view);
        if (reason.isEmpty()) {
            if (ticks >= TICKS_MIN) {
                LOG.log(Level.INFO, "this agent has reconnected to the swarm");
            }
            ticks = 0;
        } else if (++ticks == TICKS_MIN) {
            LOG.log(Level.WARNING, "this agent is cut off from the swarm: " + reason);
        }
    }

    private static String reason(View view) {
        Roster roster = view.roster();
        return roster.live() <= 1 && roster.any(member -> member.status() == Status.DEAD)
                ? "no other member responds; check the network"
                : "";
    }
}
