package io.murmur.sidecar.feature.gateway;

import io.murmur.config.HostPort;
import java.time.Duration;
import java.util.List;

/**
 * How a gateway treats all its jobs at the moment.
 *
 * @param admits whether it takes new ones
 * @param reason why they should move; empty if they should stay
 * @param grace how long one that moves may finish its workers' calls
 */
record Stance(boolean admits, String reason, Duration grace, List<HostPort> gateways) {
    /** Returns the verdict for a job that is here. */
    Verdict.Kind kind() {
        return reason.isEmpty() ? Verdict.Kind.STAY : admits ? Verdict.Kind.DOUBT : Verdict.Kind.MOVE;
    }
}
