package io.murmur.sim.report;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.run.Costs;
import io.murmur.sim.run.FloodSummary;
import io.murmur.sim.run.Growth;
import io.murmur.sim.run.JobSummary;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Reach;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.RunTimes;
import io.murmur.sim.run.TimeCutOff;
import io.murmur.sim.run.Updates;
import io.murmur.sim.scenario.Bootstrap;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints human-readable results, with a reference value beside each figure that has one. */
public final class ResultTable {
    private static final int TUNED_FANOUT = 3;

    /** Heap per agent is shown only from this size on. In smaller swarms the JVM's own heap use dominates. */
    private static final int HEAP_AGENTS_MIN = 10_000;

    private static final int VERDICTS_MAX = 3;

    private final PrintWriter out;
    private final @Nullable Bootstrap bootstrap;

    /** Takes a null {@code bootstrap} if the swarm was restored from a file. */
    public ResultTable(PrintWriter out, @Nullable Bootstrap bootstrap) {
        this.out = out;
        this.bootstrap = bootstrap;
    }

    /** Prints one run. */
    public void print(Result result) {
        line(ResultSummary.of(result));
        heading(result, "seed " + result.options().seed());
        new FaultTable(out).summary(result.aftermath());
        boolean wrote = wrote(result);
        if (wrote) {
            spread(result);
        }
        row("datagrams sent per agent", number(result.datagramsPerAgent()), "");
        if (wrote) {
            row("entries received per agent", number(result.payloadsPerAgent()), "minimum: 1 per update");
        }
        if (result.costs() != null) {
            print(result.costs(), wrote, result.options().end());
        }
        cutOff(List.of(result));
        FloodSummary flood = result.aftermath().flood();
        if (flood != null) {
            row("noisy writes a second", whole(flood.acceptedPerSecond()), "accepted");
            row("longest lag in the flood", seconds(flood.lagSeconds()), "outside faults");
        }
        JobSummary jobs = result.aftermath().jobs();
        if (jobs != null) {
            print(jobs, result.costs() != null);
        }
        if (result.growth() != null) {
            print("rounds to elect all group leaders", result.growth().groups());
            print("rounds to form one tree", result.growth().tree());
        }
        row("bytes sent per agent", whole(result.bytesPerAgent()), "");
        if (result.greetingsPerAgent() > 0) {
            row(
                    "greetings sent per agent",
                    number(result.greetingsPerAgent()),
                    whole(result.greetingBytesPerAgent()) + " bytes; included above");
        }
        if (result.options().measuresHeap() && result.agents() >= HEAP_AGENTS_MIN) {
            String mail = "plus up to " + whole(result.mailBytesPerAgent()) + " for datagrams in flight";
            row("heap bytes per agent", whole(result.heapBytesPerAgent()), mail);
        }
        row("inputs processed", whole((double) result.events()), whole(result.cpuNanosPerEvent()) + " ns of CPU each");
        times(result);
        row("run hash", JsonResults.hash(result.runHash()), "independent of the number of threads");
        new TracingTable(out).print(result.tracing(), result.total().swarmSeconds());
        new OperationTable(out).print(result);
        new LoadTable(out).print(result.load(), result.availability());
        new FaultTable(out).incidents(result);
        new ProgramTable(out).print(result.program());
        out.println();
        out.println(CoverageText.of(result));
        verdict(result);
        out.flush();
    }

    private void print(JobSummary jobs, boolean tree) {
        row(
                "jobs started",
                whole(jobs.started()),
                whole(jobs.killed()) + " killed, " + whole(jobs.neverReady()) + " never ready");
        row("time until ready, first jobs", seconds(jobs.firstReadySeconds()), "median");
        row(
                "time until ready, last jobs",
                seconds(jobs.lastReadySeconds()),
                "median; the slowest of all took " + seconds(jobs.slowestReadySeconds()));
        if (tree) {
            row(
                    "leaders lost by lasting agents",
                    whole(jobs.leadersLost()),
                    "at most " + seconds(jobs.leaderlessSeconds()) + " without one");
            row("groups lost", whole(jobs.groupsLost()), whole(jobs.groupsStillLost()) + " at the end");
        }
    }

    private void times(Result result) {
        RunTimes total = result.total();
        String counted = "datagrams, bytes and inputs are counted until " + seconds(result.swarmSeconds());
        row("simulated time", seconds(total.swarmSeconds()), total.rounds() > result.elapsedRounds() ? counted : "");
        List<String> phases = total.phaseSeconds().entrySet().stream()
                .map(phase -> phase.getKey().word() + " " + seconds(phase.getValue()))
                .toList();
        row("wall-clock time", seconds(total.wallSeconds()), String.join(", ", phases));
    }

    /** Without a write there is no spread to report, and "never" would read as a failure. */
    static boolean wrote(Result result) {
        return result.aftermath().written() > 0;
    }

    private void spread(Result result) {
        if (result.timing() == TimingKind.LOCKSTEP) {
            spreadInRounds(result);
        } else {
            spreadInTime(result);
        }
    }

    private void spreadInRounds(Result result) {
        row("rounds to reach 50 % of agents", rounds(result.rounds().p50()), "");
        row("rounds to reach 99 %", rounds(result.rounds().p99()), "");
        row("rounds to reach 99.99 %", rounds(result.rounds().p9999()), "");
        row("rounds to reach all agents", rounds(result.rounds().p100()), theory(result));
        Updates updates = result.updates();
        if (updates.count() > 1) {
            count(updates);
            row("rounds per update, median", rounds(updates.p50()), "");
            row("rounds, 99th percentile", rounds(updates.p99()), "");
            row("rounds, worst", rounds(updates.max()), "");
        }
    }

    private void spreadInTime(Result result) {
        Reach times = result.nanos();
        Updates updates = result.updates();
        row("time to reach 50 % of agents", millis(times.p50()), updates.count() > 1 ? "the slowest update" : "");
        row("time to reach 99 %", millis(times.p99()), "");
        row("time to reach 99.99 %", millis(times.p9999()), "");
        row("time to reach all agents", millis(times.p100()), "");
        if (updates.count() > 1) {
            count(updates);
            row("time per update, median", millis(updates.p50Nanos()), "");
            row("time, 99th percentile", millis(updates.p99Nanos()), "");
            row("time, worst", millis(updates.maxNanos()), "");
        }
    }

    private void heading(Result result, String seeds) {
        line(String.format(
                Locale.ROOT,
                "%s: %s%s, %s, %s, loss %s, %s, %s",
                result.scenario(),
                FaultDescriptions.plural(result.agents(), "agent"),
                result.places() > result.agents()
                        ? String.format(
                                Locale.ROOT,
                                result.aftermath().jobs() == null
                                        ? " at first, up to %,d later"
                                        : " at first, %,d with all jobs",
                                result.places())
                        : "",
                swarm(result),
                result.timing().name().toLowerCase(Locale.ROOT),
                Percent.of(result.loss()),
                seeds,
                FaultDescriptions.plural(result.options().threads(), "thread")));
        if (bootstrap != null && bootstrap != Bootstrap.SEEDS) {
            line(start(bootstrap, result.costs() != null));
        }
        out.println();
    }

    /** A swarm at rest needs more rounds than one that is awake, so the result states which it shows. */
    private static String start(Bootstrap bootstrap, boolean isTree) {
        if (isTree) {
            return bootstrap.isAtRest()
                    ? "The tree starts at rest, with its leaders elected. To elect them first: --bootstrap known"
                    : "The tree starts active, and elects its leaders. For one at rest: --bootstrap elected";
        }
        return bootstrap.isAtRest()
                ? "The swarm starts at rest, as a real one between writes. For an active one: --bootstrap known"
                : "The swarm starts active. A real one is at rest between writes: --bootstrap resting";
    }

    private void count(Updates updates) {
        String held = updates.held() < updates.count() ? "only " + whole(updates.held()) + " reached all agents" : "";
        row("updates", whole(updates.count()), held);
    }

    private void print(Costs costs, boolean wrote, Options.End end) {
        boolean fellQuiet = costs.roundsUntilQuiet() >= 0;
        if (wrote && !fellQuiet && end == Options.End.HELD) {
            row("rounds until quiet", "not measured", "needs --until quiet");
        } else if (wrote) {
            String quiet = fellQuiet ? "no agent offers or resends it any more" : "the run ended first";
            row("rounds until quiet", rounds(costs.roundsUntilQuiet()), quiet);
            row("datagrams per agent until quiet", number(costs.datagramsPerAgentUntilQuiet()), "");
            row("entries received until quiet", number(costs.payloadsPerAgentUntilQuiet()), "");
        }
        row("peak datagrams per round", Integer.toString(costs.datagramsMost()), "sent by one agent");
        row("peak datagrams with entries", Integer.toString(costs.payloadsMost()), "");
        row("peak bytes per round", Integer.toString(costs.bytesMost()), "sent by one agent");
        row("datagrams throttled", Long.toString(costs.throttled()), "by agents at their send limit");
    }

    private void print(String what, Growth.Milestone landmark) {
        String note = String.format(
                Locale.ROOT,
                "after the last join; %.1f datagrams, %.0f us of CPU per agent, %.1f s by then",
                landmark.datagramsPerAgent(),
                landmark.cpuMicrosPerAgent(),
                landmark.wallSeconds());
        row(what, rounds(landmark.rounds()), landmark.rounds() < 0 ? "" : note);
    }

    private void cutOff(List<Result> results) {
        List<TimeCutOff> all = results.stream()
                .map(result -> result.aftermath().cutOff())
                .filter(Objects::nonNull)
                .toList();
        if (!all.isEmpty()) {
            double peak = all.stream().mapToDouble(TimeCutOff::peak).max().orElseThrow();
            row(
                    "time cut off from the leader",
                    Percent.of(mean(all, TimeCutOff::share)),
                    peak > 0 ? "up to " + Percent.of(peak) + " of the agents at once" : "");
            if (peak > 0 && all.getFirst().overstated()) {
                row("", "", "lockstep overstates this under loss: try --timing network");
            }
        }
    }

    private void verdict(Result result) {
        if (result.passed()) {
            out.println("Every invariant and expectation held.");
            if (result.aftermath().unrecovered() != null) {
                out.println("But the swarm had not recovered by roundsMax, which no expectation requires:");
                out.println("  " + result.aftermath().unrecovered());
            }
            return;
        }
        out.println("VIOLATED with seed " + result.options().seed() + ":");
        result.violations().forEach(violation -> out.println("  " + violation));
    }

    /** Prints several runs of one scenario. */
    public void print(List<Result> results) {
        Result first = results.getFirst();
        Distribution rounds = Distribution.ofRounds(results);
        line(ResultSummary.of(results));
        heading(first, ReplayLine.seeds(results.size(), first.options().seed()));
        if (results.stream().anyMatch(ResultTable::wrote) && (rounds == null || rounds.runs() < results.size())) {
            row("runs that reached all agents", whole(rounds == null ? 0 : rounds.runs()), "of " + results.size());
        }
        if (rounds != null && first.timing() == TimingKind.LOCKSTEP) {
            row("rounds to reach all agents, mean", number(rounds.mean()), theory(first));
            row(
                    "rounds, 99th percentile",
                    rounds(rounds.p99()),
                    rounds.runs() < 100 ? "equals the worst below 100 runs" : "");
            row("rounds, worst", rounds(rounds.max()), "");
        }
        times(results.stream()
                .map(Result::nanos)
                .filter(times -> times.p100() >= 0)
                .toList());
        row("datagrams sent per agent, mean", number(mean(results, Result::datagramsPerAgent)), "");
        row("entries received per agent", number(mean(results, Result::payloadsPerAgent)), "");
        if (first.costs() != null) {
            costs(
                    results.stream().map(Result::costs).filter(Objects::nonNull).toList(),
                    first.options().end());
        }
        cutOff(results);
        new OperationTable(out).print(results);
        new ProgramTable(out).print(results);
        out.println();
        out.println("Seed " + first.options().seed() + ": " + CoverageText.of(first));
        List<Result> failed =
                results.stream().filter(result -> !result.passed()).toList();
        failed.stream().limit(VERDICTS_MAX).forEach(this::verdict);
        if (failed.isEmpty()) {
            out.println("Every invariant and expectation held in every run.");
        } else if (failed.size() > VERDICTS_MAX) {
            String seeds = failed.stream()
                    .skip(VERDICTS_MAX)
                    .map(result -> Long.toString(result.options().seed()))
                    .collect(Collectors.joining(", "));
            out.println("VIOLATED with " + FaultDescriptions.plural(failed.size() - VERDICTS_MAX, "more seed") + ": "
                    + seeds);
        }
        out.flush();
    }

    private void times(List<Reach> all) {
        if (!all.isEmpty()) {
            row("time to reach 50 % of agents, mean", millis(Math.round(mean(all, Reach::p50))), "");
            row("time to reach 99 %, mean", millis(Math.round(mean(all, Reach::p99))), "");
            row("time to reach all agents, mean", millis(Math.round(mean(all, Reach::p100))), "");
            row("time, worst", millis(all.stream().mapToLong(Reach::p100).max().orElseThrow()), "");
        }
    }

    private void costs(List<Costs> all, Options.End end) {
        if (end == Options.End.QUIET) {
            row("datagrams per agent until quiet", number(mean(all, Costs::datagramsPerAgentUntilQuiet)), "");
            row("entries received until quiet", number(mean(all, Costs::payloadsPerAgentUntilQuiet)), "");
        }
        int most = all.stream().mapToInt(Costs::datagramsMost).max().orElseThrow();
        int carrying = all.stream().mapToInt(Costs::payloadsMost).max().orElseThrow();
        row("peak datagrams per round", Integer.toString(most), "sent by one agent");
        row("peak datagrams with entries", Integer.toString(carrying), "");
    }

    private static <T> double mean(List<T> all, ToDoubleFunction<T> figure) {
        return all.stream().mapToDouble(figure).average().orElseThrow();
    }

    private static String swarm(Result result) {
        String contacts = result.fanout() == 0 ? "adaptive fanout" : "fanout " + result.fanout();
        return result.costs() == null ? contacts : "a tree of groups";
    }

    /**
     * Returns the theoretical number of rounds. There is none for a growing swarm.
     */
    private String theory(Result result) {
        if (result.places() > result.agents()) {
            return "";
        }
        if (result.costs() != null) {
            int fanout = result.costs().fanout();
            return "at least " + Theory.pushRoundsMin(result.agents(), fanout) + " with a fan-out of " + fanout;
        }
        int fanout = result.fanout() == 0 ? TUNED_FANOUT : result.fanout();
        String assumption = bootstrap == Bootstrap.RESTING ? "if active" : "without loss";
        return String.format(Locale.ROOT, "theory: %.1f %s", Theory.rounds(result.agents(), fanout), assumption);
    }

    private void row(String name, String value, String note) {
        line(String.format(Locale.ROOT, "  %-34s %16s   %s", name, value, note));
    }

    private void line(String text) {
        out.println(text.stripTrailing());
    }

    private static String rounds(long rounds) {
        return rounds < 0 ? "never" : Long.toString(rounds);
    }

    static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    static String millis(long nanos) {
        return nanos < 0 ? "never" : String.format(Locale.ROOT, "%,.1f ms", nanos / 1e6);
    }

    private static String seconds(double value) {
        return String.format(Locale.ROOT, "%.2f s", value);
    }
}
