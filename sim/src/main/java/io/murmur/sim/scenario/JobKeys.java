package io.murmur.sim.scenario;

import static io.murmur.sim.engine.JobPlan.NONE;
import static io.murmur.sim.scenario.ScenarioKeys.ROUNDS_MAX;

import io.murmur.protocol.state.Limits;
import io.murmur.sim.engine.JobPlan;

/** The keys under {@code jobs}. */
final class JobKeys {
    private static final int PER_ROUND_MAX = 100_000;

    private static final Key<Integer> FROM =
            Key.integer("from", 0, 0, ROUNDS_MAX, "the first round that is preceded by arrivals");

    static final KeyGroup<JobPlan> JOBS = KeyGroup.of(
            "jobs",
            JobPlan.class,
            "Members that join without a disk, register the service `job`, live briefly and never return.",
            "",
            Key.decimal("perRound", 0, PER_ROUND_MAX, "the jobs that start before each round; 0.2 is one a second"),
            FROM,
            Key.dependent("to", "as `from`", 0, ROUNDS_MAX, "the last round that is preceded by arrivals", JobKeys::to)
                    .omittedIf(JobPlan.class, jobs -> jobs.to() == jobs.from()),
            Key.integer("lifetimeRounds", NONE.lifetimeRounds(), 1, ROUNDS_MAX, "how long a job lives"),
            Key.integer(
                    "lifetimeRoundsMax",
                    0,
                    0,
                    ROUNDS_MAX,
                    "if above `lifetimeRounds`, each lifetime is drawn uniformly between the two"),
            Key.integer("endAt", 0, 0, ROUNDS_MAX, "the round before which all remaining jobs end at once; 0 for none"),
            Key.share("killed", "the fraction of jobs that are killed; the others leave"),
            Key.flag("ephemeral", true, "whether jobs are ephemeral members; lasting ones fail the checks if killed"),
            Key.flag("adds", false, "whether each job adds 1 to the counter `jobs`"),
            Key.flag(
                    "apart",
                    false,
                    "whether their addresses follow those of the lasting agents, which gives groups that have only jobs"),
            Key.integer(
                    "clockSeconds", 0, -3_600, 3_600, "how far their clocks are ahead; negative if they are behind"),
            Key.integer("entries", 0, 0, Limits.ENTRIES_CEILING, "their limit on entries; 0 for that of the others"),
            Key.integer("bandwidth", 0, "like `network.bandwidth`, for their links only"));

    private JobKeys() {}

    private static int to(Section jobs) {
        int from = jobs.get(FROM);
        return (int) jobs.whole("to", from, from, ROUNDS_MAX);
    }
}
