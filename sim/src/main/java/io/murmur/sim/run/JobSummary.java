package io.murmur.sim.run;

/**
 * What became of a scenario's jobs, and what they cost the lasting agents.
 *
 * @param neverReady the jobs that ended before they were ready. Their lifetimes count as their times until ready
 * @param firstReadySeconds the median time until ready of the first tenth of the jobs, and at most of 100
 * @param lastReadySeconds the same of the last ones
 * @param leadersLost how often a group or unit of a lasting agent lost its leader while no fault disturbed the swarm
 * @param leaderlessSeconds the longest time for which one had no acting leader then
 * @param groupsLost the groups and units that a lasting agent has listed as lost at any time
 * @param groupsStillLost those that one lists at the end
 */
public record JobSummary(
        int started,
        int killed,
        int neverReady,
        double firstReadySeconds,
        double lastReadySeconds,
        double slowestReadySeconds,
        int leadersLost,
        double leaderlessSeconds,
        int groupsLost,
        int groupsStillLost) {}
