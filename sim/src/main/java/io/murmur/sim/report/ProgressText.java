package io.murmur.sim.report;

import io.murmur.sim.run.Phase;
import io.murmur.sim.run.Progress;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the progress of one run, or of a series of runs, in one line. Thread-safe. */
public final class ProgressText implements Progress {
    private static final int BAR_WIDTH = 10;
    private static final String SETTING_UP = "setting up the swarm";

    private final DoubleSupplier clock;
    /** Null until a run has been set up, and for runs that report no progress. */
    private @Nullable Run run;

    private long live;
    private long holders;
    /** Null before and after a run. */
    private @Nullable Phase phase;

    private int runs = 1;
    private int runsDone;
    /** The runs that were finished before this process started, or -1. */
    private int runsResumed = -1;

    private double runsDoneSeconds;

    private record Run(Schedule schedule, DoubleSupplier rounds, TimeLeft timeLeft) {}

    /** Takes a clock of the seconds since the start. */
    ProgressText(DoubleSupplier clock) {
        this.clock = clock;
    }

    /** Reports how many runs of a series are finished: before the first starts, and after each. */
    public synchronized void runs(int done, int all) {
        runs = all;
        runsDone = done;
        runsResumed = runsResumed < 0 ? done : runsResumed;
        runsDoneSeconds = clock.getAsDouble();
        run = null;
        phase = null;
    }

    @Override
    public synchronized void entered(Phase next) {
        phase = next;
    }

    @Override
    public synchronized void started(Schedule schedule, DoubleSupplier rounds) {
        run = new Run(schedule, rounds, new TimeLeft(schedule, clock.getAsDouble(), rounds.getAsDouble()));
    }

    @Override
    public synchronized void passed(long liveAgents, long holdingAgents) {
        live = liveAgents;
        holders = holdingAgents;
        if (run != null) {
            run.timeLeft.observe(clock.getAsDouble(), run.rounds.getAsDouble(), live);
        }
    }

    @Override
    public synchronized void finishing() {
        phase = null;
    }

    /** Returns the elapsed time, the progress, and the time left if it can be estimated. */
    synchronized String line() {
        double seconds = clock.getAsDouble();
        long whole = (long) seconds;
        String elapsed = String.format(Locale.ROOT, "%d:%02d ", whole / 60, whole % 60);
        return elapsed + (runs > 1 ? series(seconds) : single(seconds));
    }

    private String series(double seconds) {
        String count = bar(runsDone, runs) + String.format(Locale.ROOT, " %,d of %,d runs", runsDone, runs);
        int timed = runsDone - runsResumed;
        double left = timed == 0 ? 0 : runsDoneSeconds / timed * (runs - runsDone) - (seconds - runsDoneSeconds);
        return list(count, run == null ? "" : position(run), left < 1 ? "" : TimeLeft.about(left) + " at this rate");
    }

    private String single(double seconds) {
        if (phase == null) {
            return run == null ? "running" : "finishing";
        }
        if (run == null) {
            return SETTING_UP;
        }
        double rounds = run.rounds.getAsDouble();
        run.timeLeft.observe(seconds, rounds, live);
        String activity = activity(phase, run.schedule, rounds);
        return phase == Phase.CHECKS ? activity : list(activity, position(run), run.timeLeft.at(seconds));
    }

    /** Only a phase whose end is known has a bar. */
    private String activity(Phase now, Schedule schedule, double rounds) {
        return switch (now) {
            case SETUP -> SETTING_UP;
            case GROWTH -> live < schedule.places() ? share(live, schedule.places(), "have joined") : "all have joined";
            case FAULTS -> elapsed(rounds, schedule.faultsUntil(), "of the faults");
            case WORKLOAD -> elapsed(rounds, schedule.writesUntil(), "of the workload");
            case SPREADING -> holders > 0 && holders < live ? share(holders, live, "have the update") : "spreading";
            case RECOVERY -> "waiting for recovery";
            case SETTLING -> "settling";
            case CHECKS -> "final checks";
        };
    }

    private static String elapsed(double rounds, long until, String what) {
        return share((long) (1_000 * rounds), 1_000 * until, what);
    }

    private static String position(Run run) {
        double rounds = run.rounds.getAsDouble();
        return run.schedule.roundSeconds() > 0
                ? String.format(Locale.ROOT, "at %.3f s", rounds * run.schedule.roundSeconds())
                : "round " + ((long) rounds + 1);
    }

    /** Rounds down, so that 100 % means all. */
    private static String share(long part, long all, String what) {
        long permille = 1_000 * part / Math.max(1, all);
        return bar(part, all) + " " + permille / 10 + "." + permille % 10 + " % " + what;
    }

    private static String bar(long part, long all) {
        int full = Math.clamp(BAR_WIDTH * part / Math.max(1, all), 0, BAR_WIDTH);
        return "[" + "#".repeat(full) + ".".repeat(BAR_WIDTH - full) + "]";
    }

    private static String list(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }
}
