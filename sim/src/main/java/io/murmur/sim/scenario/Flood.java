package io.murmur.sim.scenario;

/**
 * Applications that write as fast as their agents accept it.
 *
 * @param agents the number of agents, from the first, that have such an application
 * @param from the first round that is preceded by writes
 * @param to the last such round
 * @param perRound the most entries that each application writes before a round
 * @param keys the number of distinct keys, which are overwritten
 * @param lagRoundsMax the rounds within which a write must reach all agents
 */
public record Flood(int agents, int from, int to, int perRound, int valueBytes, int keys, int lagRoundsMax) {
    /** No flood. The other components are the defaults. */
    public static final Flood NONE = new Flood(0, 0, 0, 256, 40, 2_048, 15);

    /** The entries of one write. */
    public static final int BATCH = 64;

    public boolean isSet() {
        return agents > 0;
    }
}
