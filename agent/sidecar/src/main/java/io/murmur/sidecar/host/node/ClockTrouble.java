package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.ClockChange;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.lang.System.Logger;
import java.util.Locale;

/**
 * Raises {@link Trouble#CLOCK} while the agent's clock is skewed too far from those of the other members. An ephemeral
 * agent only warns and stays ready: it uses their time, and ends before anybody could set its clock.
 */
record ClockTrouble(Troubles troubles, boolean ephemeral) implements Observer {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.ClockTrouble");

    /** A delayed datagram makes its sender's clock appear behind, never ahead. */
    private static final String DELAY = ". If they agree, the network delays datagrams that long";

    @Override
    public void event(Event event) {
        if (event instanceof Event.ClockChanged(ClockChange change, long nanos)) {
            if (change == ClockChange.DIFFERS) {
                String direction = nanos > 0 ? "ahead of" : "behind";
                String seconds = String.format(Locale.ROOT, "%.1f s", Math.abs(nanos) / 1e9);
                String reason = "this machine's clock is " + seconds + " " + direction
                        + " those of the other members: synchronise the clocks with NTP"
                        + (nanos > 0 ? DELAY : "");
                if (ephemeral) {
                    LOG.log(Logger.Level.WARNING, reason);
                } else {
                    troubles.raise(Trouble.CLOCK, reason);
                }
            } else if (change == ClockChange.AGREES) {
                troubles.clear(Trouble.CLOCK, "this machine's clock agrees with those of the other members again");
            }
        }
    }
}
