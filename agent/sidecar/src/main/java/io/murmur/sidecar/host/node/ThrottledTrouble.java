package io.murmur.sidecar.host.node;

import io.murmur.sidecar.os.health.Trouble;
import java.util.Locale;

/** Raises {@link Trouble#THROTTLED} while writes keep waiting for the other agents. A burst raises nothing. */
public final class ThrottledTrouble {
    private static final int BUSY_TICKS = 5;

    /** The trouble ends after this many ticks without a wait. A client that obeys Retry-After pauses for fewer. */
    private static final int CALM_TICKS = 3;

    private final Node node;
    private int busyTicks;
    private int calmTicks;

    public ThrottledTrouble(Node node) {
        this.node = node;
    }

    /** Runs once a second. */
    public void tick() {
        if (node.takeHasWaited()) {
            calmTicks = 0;
            busyTicks = Math.min(busyTicks + 1, BUSY_TICKS);
            if (busyTicks == BUSY_TICKS) {
                node.troubles().raise(Trouble.THROTTLED, reason());
            }
        } else if (busyTicks > 0 && ++calmTicks == CALM_TICKS) {
            busyTicks = 0;
            node.troubles().clear(Trouble.THROTTLED, "writes at this agent no longer wait");
        }
    }

    private String reason() {
        return String.format(
                Locale.ROOT,
                "an application at %s writes faster than the swarm can take it, so its writes wait or get 429; other"
                        + " agents are %.1f s behind. Write less, or give the members more CPU or bandwidth",
                Node.name(node.config()),
                node.writeLag().nanos() / 1e9);
    }
}
