package io.murmur.sim.engine;

/** Runs a simulated swarm for a number of rounds. */
final class Rounds {
    private Rounds() {}

    static void advance(Swarm swarm, int rounds) {
        for (int round = 0; round < rounds; round++) {
            swarm.advance();
        }
    }
}
