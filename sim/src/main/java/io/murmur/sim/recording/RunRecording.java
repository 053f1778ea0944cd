package io.murmur.sim.recording;

import java.util.List;

/**
 * The data of one run for the HTML report.
 *
 * @param curves the curves of its first updates
 * @param details shown for only one of the report's runs
 */
public record RunRecording(List<Curve> curves, Details details) {
    public RunRecording {
        curves = List.copyOf(curves);
    }

    /**
     * The details of a run. Each element of a series covers {@code roundsPerFigure} rounds and all agents.
     *
     * @param roundMillis the duration of a round
     * @param roundsPerFigure the number of rounds per element
     * @param datagrams datagrams sent
     * @param lost datagrams lost by the network
     * @param bytes bytes sent
     * @param deathsBelieved how many times one agent declared another dead
     * @param elections elections won
     * @param live agents running at the end of those rounds
     * @param wronglyBelievedDead how many times an agent that had never crashed was declared dead
     * @param electionCount all elections, including those that {@code won} omits
     */
    public record Details(
            double roundMillis,
            int roundsPerFigure,
            List<Long> datagrams,
            List<Long> lost,
            List<Long> bytes,
            List<Long> deathsBelieved,
            List<Long> elections,
            List<Long> live,
            List<DeathLog.Wave> crashes,
            long wronglyBelievedDead,
            long electionCount,
            List<ElectionLog.Won> won,
            List<GroupTree.Group> groups,
            List<SlowPath> paths) {
        /** Empty details. */
        public static final Details NONE = new Details(
                0, 1, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 0, 0, List.of(),
                List.of(), List.of());
    }
}
