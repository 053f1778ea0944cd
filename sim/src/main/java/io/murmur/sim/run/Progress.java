package io.murmur.sim.run;

/** Receives a run's progress, for example to draw a progress bar. */
@FunctionalInterface
public interface Progress {
    /** Ignores progress. */
    Progress NONE = (round, roundsMax, holders, agents) -> {};

    /**
     * Called after each round.
     *
     * @param round the number of elapsed rounds
     * @param roundsMax the round limit
     * @param holders the number of live agents that have the last tracked update
     * @param agents the number of live agents
     */
    void passed(long round, long roundsMax, long holders, long agents);
}
