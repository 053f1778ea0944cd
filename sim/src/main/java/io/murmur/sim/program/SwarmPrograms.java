package io.murmur.sim.program;

import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.Question;
import io.murmur.program.driver.ProgramFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The programs of one run, in all shards. Its methods are called between intervals. */
public final class SwarmPrograms {
    /** The smallest voter set that tolerates a failure. */
    private static final int VOTERS_DEFAULT = 4;

    private final ProgramFactory factory;
    private final boolean mayReport;
    private final int voterCount;
    private final @Nullable Voters voters;
    /** The watchdog reads this while the swarm is created. */
    private final List<ShardPrograms> shards = new CopyOnWriteArrayList<>();

    private final Map<String, Integer> runs = new ConcurrentHashMap<>();
    private final Figures all = new Figures();
    private final Map<Figures.Key, Series> series = new HashMap<>();

    /**
     * Loads the program.
     *
     * @param agents the initial number of agents
     * @param mayReport false if the scenario reports numbers in the agents' names
     * @throws IllegalArgumentException with one line, if the plan is unusable
     */
    public SwarmPrograms(ProgramPlan plan, int agents, boolean mayReport) {
        if (plan.voters() > agents) {
            throw new IllegalArgumentException(plan.voters() + " voters need as many agents, not " + agents);
        }
        this.factory = ProgramLoader.load(plan);
        this.mayReport = mayReport;
        int needed = handlesQuestions(factory.type()) ? Math.min(agents, VOTERS_DEFAULT) : 0;
        this.voterCount = plan.voters() == ProgramPlan.VOTERS_AS_NEEDED ? needed : plan.voters();
        this.voters = voterCount == 0 ? null : new Voters(voterCount);
    }

    private static boolean handlesQuestions(Class<? extends Program> type) {
        try {
            return type.getMethod("onQuestion", Context.class, Question.class).getDeclaringClass() != Program.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every program has onQuestion", e);
        }
    }

    /** Returns the voter set, or null if the swarm does not vote. */
    public @Nullable Voters voters() {
        return voters;
    }

    /** Creates the host of one shard's programs. */
    public ShardPrograms open(ShardPrograms.Shard shard, long seed, int first, int count) {
        ShardPrograms programs = new ShardPrograms(this::create, seed, mayReport, shard, first, count);
        shards.add(programs);
        return programs;
    }

    private Program create() {
        Program program = factory.create();
        return program instanceof RandomCalls calls ? calls.recordingIn(runs) : program;
    }

    List<ShardPrograms> shards() {
        return shards;
    }

    /** Ends all callbacks. The agents keep running. */
    public void stop() {
        shards.forEach(ShardPrograms::stop);
    }

    /** Returns whether no program of a running agent waits for anything. */
    public boolean areIdle(IntPredicate running, long nowNanos) {
        return shards.stream().allMatch(shard -> shard.isIdle(running, nowNanos));
    }

    /**
     * Returns the number of writes at all agents, or 0 if none can be due to a program. Agents follow up on a program's
     * writes with their own, such as certificates and deletions of expired events.
     */
    public long writes() {
        return voters != null || shards.stream().anyMatch(shard -> shard.wrote)
                ? shards.stream().mapToLong(shard -> shard.writes).sum()
                : 0;
    }

    /** Returns how many of the programs' writes were rejected. */
    public long rejections() {
        return shards.stream().mapToLong(shard -> shard.rejections).sum();
    }

    /** Returns the number of programs that have thrown. */
    public int failures() {
        return shards.stream().mapToInt(shard -> shard.failures).sum();
    }

    /** Returns the earliest failure, or null. */
    public @Nullable ProgramFailure failure() {
        ProgramFailure earliest = null;
        for (ShardPrograms shard : shards) {
            ProgramFailure failure = shard.failure();
            if (failure != null && (earliest == null || failure.precedes(earliest.nanos(), earliest.agent()))) {
                earliest = failure;
            }
        }
        return earliest;
    }

    /** Merges the figures that the shards have recorded in a round. Like all figures, series keep the first names. */
    public void collect(long round) {
        Figures latest = new Figures();
        shards.forEach(shard -> latest.addAll(shard.drainFigures()));
        all.addAll(latest);
        latest.forEach(
                (key, figure) -> series.computeIfAbsent(key, _ -> new Series()).add(round, figure));
        series.keySet().removeIf(key -> !all.has(key.name()));
    }

    /** Returns the figures that have been collected. */
    public ProgramSummary summary(double seconds, ProgramSummary.End end) {
        Map<String, List<ProgramSummary.Point>> points = new TreeMap<>();
        all.forEach((key, figure) -> points.put(
                figure.name(), Objects.requireNonNull(series.get(key)).points()));
        long overflows = shards.stream().mapToLong(shard -> shard.overflows).sum();
        return new ProgramSummary(
                factory.type().getName(), voterCount, seconds, end, all.list(), points, all.truncated(), overflows);
    }
}
