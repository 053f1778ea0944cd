package io.murmur.sim.scenario;

/** The rounds of a fault: from {@code from}, inclusive, to {@code to}, exclusive. */
public record Rounds(int from, int to) {
    /** Returns a single round. */
    public static Rounds at(int round) {
        return new Rounds(round, round + 1);
    }
}
