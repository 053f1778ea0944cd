package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.SwarmCounters;

/**
 * Finds the last round in which a datagram carried, offered or requested entries, and retains that round's counters.
 */
final class QuietDetector {
    /** No such datagram follows this many silent rounds, since no agent waits longer for a response. */
    private static final int SILENT_ROUNDS = 4;

    private final Swarm swarm;
    private SwarmCounters figures;
    private long round;

    QuietDetector(Swarm swarm) {
        this.swarm = swarm;
        this.figures = swarm.counters();
    }

    /** Samples the counters after a round. */
    void poll() {
        SwarmCounters now = swarm.counters();
        if (now.entryDatagrams() > figures.entryDatagrams()) {
            figures = now;
            round = swarm.rounds();
        }
    }

    /** Returns whether dissemination has stopped. */
    boolean quiet() {
        return swarm.rounds() - round >= SILENT_ROUNDS;
    }

    /** Returns the last round with such a datagram. */
    long round() {
        return round;
    }

    /** Returns the swarm's counters after that round. */
    SwarmCounters figures() {
        return figures;
    }
}
