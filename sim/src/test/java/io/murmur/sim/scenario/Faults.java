package io.murmur.sim.scenario;

import java.util.List;

/** Faults for tests. */
final class Faults {
    private Faults() {}

    /** Returns a crash of any agents, before one round. */
    static Fault.Crash crash(int round, int count) {
        return new Fault.Crash(Rounds.at(round), 0, count, Fault.Victims.AGENTS, List.of());
    }
}
