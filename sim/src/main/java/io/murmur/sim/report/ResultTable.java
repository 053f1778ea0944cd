package io.murmur.sim.report;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.run.Costs;
import io.murmur.sim.run.Growth;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Updates;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Prints results for a person. A figure stands beside one to compare it with, if there is any. */
public final class ResultTable {
    private static final int TUNED = 3;

    /**
     * The least number of agents for which the heap per agent is shown. In a smaller swarm most of the heap belongs to
     * the JVM.
     */
    private static final int WEIGHED = 10_000;

    private static final int VERDICTS = 3;

    private final PrintWriter out;

    public ResultTable(PrintWriter out) {
        this.out = out;
    }

    /** Prints one run. */
    public void print(Result result) {
        heading(result, "seed " + result.options().seed());
        new AftermathTable(out).summary(result.aftermath());
        boolean wrote = wrote(result);
        if (wrote) {
            spread(result);
        }
        row("datagrams sent by an agent", number(result.datagramsPerAgent()), "");
        if (wrote) {
            row("entries received by an agent", number(result.payloadsPerAgent()), "1 for each update is the least");
        }
        if (result.costs() != null) {
            print(result.costs(), wrote);
        }
        if (result.growth() != null) {
            print("rounds until all groups are led", result.growth().groups());
            print("rounds until all are one tree", result.growth().tree());
        }
        row("bytes sent by an agent", whole(result.bytesPerAgent()), "");
        if (result.heapBytesPerAgent() > 0 && result.agents() >= WEIGHED) {
            String mail = whole(result.mailBytesPerAgent()) + " more for datagrams under way, at most";
            row("bytes of memory for an agent", whole(result.heapBytesPerAgent()), mail);
        }
        row(
                "inputs of all agents",
                whole((double) result.events()),
                whole(result.cpuNanosPerEvent()) + " ns of CPU each");
        row("simulated time", seconds(result.swarmSeconds()), "");
        row("real time", seconds(result.wallSeconds()), seconds(result.totalSeconds()) + " with preparing the swarm");
        row("run hash", JsonResults.hash(result.runHash()), "the same for the same run, on any number of threads");
        new TracingTable(out).print(result.tracing(), result.swarmSeconds());
        new AftermathTable(out).incidents(result);
        out.println();
        verdict(result);
        out.flush();
    }

    /** Without a write there is nothing to hold, and "never" would read as a failure. */
    private static boolean wrote(Result result) {
        return result.aftermath().written() > 0;
    }

    private void spread(Result result) {
        row("rounds until half of them hold it", rounds(result.rounds().p50()), "");
        row("rounds until 99 % hold it", rounds(result.rounds().p99()), "");
        row("rounds until 99.99 % hold it", rounds(result.rounds().p9999()), "");
        row("rounds until all hold it", rounds(result.rounds().p100()), theory(result));
        if (hasTime(result)) {
            String which = result.updates().count() > 1 ? "the slowest update" : "";
            row("time until all hold it", millis((double) result.updates().maxNanos()), which);
        }
        if (result.updates().count() > 1) {
            print(result.updates());
        }
    }

    /** In lock-step only rounds count. */
    private static boolean hasTime(Result result) {
        return result.timing() != TimingKind.LOCKSTEP && result.rounds().p100() >= 0;
    }

    private void heading(Result result, String seeds) {
        line(String.format(
                Locale.ROOT,
                "%s: %s%s, %s, %s, loss %s, %s, %s",
                result.scenario(),
                counted(result.agents(), "agent"),
                result.places() > result.agents()
                        ? String.format(Locale.ROOT, " at first, up to %,d later", result.places())
                        : "",
                swarm(result),
                result.timing().name().toLowerCase(Locale.ROOT),
                Percent.of(result.loss()),
                seeds,
                counted(result.options().threads(), "thread")));
        out.println();
    }

    private void print(Updates updates) {
        String held = updates.held() < updates.count() ? "only " + whole(updates.held()) + " reached all agents" : "";
        row("updates", whole(updates.count()), held);
        row("rounds of an update, median", rounds(updates.p50()), "");
        row("rounds, 99th percentile", rounds(updates.p99()), "");
        row("rounds, worst", rounds(updates.max()), "");
    }

    private void print(Costs costs, boolean wrote) {
        if (wrote) {
            boolean fellQuiet = costs.roundsUntilQuiet() >= 0;
            String quiet = fellQuiet ? "no agent offers or resends it any more" : "the run ended before";
            row("rounds until quiet", rounds(costs.roundsUntilQuiet()), quiet);
            row("datagrams of an agent until then", number(costs.datagramsPerAgentUntilQuiet()), "");
            row("entries received until then", number(costs.payloadsPerAgentUntilQuiet()), "");
        }
        row("most datagrams in a round", Integer.toString(costs.datagramsMost()), "of any agent in any round");
        row("most of them with entries", Integer.toString(costs.payloadsMost()), "");
        row("datagrams withheld", Long.toString(costs.throttled()), "by agents that had sent all they may");
    }

    private void print(String what, Growth.Landmark landmark) {
        String beside = String.format(
                Locale.ROOT,
                "after the last join; %.1f datagrams, %.0f us of CPU per agent, %.1f s by then",
                landmark.datagramsPerAgent(),
                landmark.cpuMicrosPerAgent(),
                landmark.wallSeconds());
        row(what, rounds(landmark.rounds()), landmark.rounds() < 0 ? "" : beside);
    }

    private void verdict(Result result) {
        if (result.passed()) {
            out.println("Every invariant and expectation held.");
            return;
        }
        out.println("VIOLATED with seed " + result.options().seed() + ":");
        result.violations().forEach(violation -> out.println("  " + violation));
    }

    /** Prints several runs of one scenario. */
    public void print(List<Result> results) {
        Result first = results.getFirst();
        Distribution rounds = Distribution.ofRounds(results);
        heading(first, ReplayLine.seeds(results.size(), first.options().seed()));
        if (results.stream().anyMatch(ResultTable::wrote) && (rounds == null || rounds.runs() < results.size())) {
            row("runs that reached all agents", whole(rounds == null ? 0 : rounds.runs()), "of " + results.size());
        }
        if (rounds != null) {
            row("rounds until all hold it, mean", number(rounds.mean()), theory(first));
            row("rounds, 99th percentile", rounds(rounds.p99()), rounds.runs() < 100 ? "the worst of so few runs" : "");
            row("rounds, worst", rounds(rounds.max()), "");
        }
        List<Result> timed = results.stream().filter(ResultTable::hasTime).toList();
        if (!timed.isEmpty()) {
            row(
                    "time until all hold it, mean",
                    millis(mean(timed, run -> (double) run.updates().maxNanos())),
                    "");
        }
        row("datagrams sent by an agent, mean", number(mean(results, Result::datagramsPerAgent)), "");
        row("entries received by an agent", number(mean(results, Result::payloadsPerAgent)), "");
        if (first.costs() != null) {
            costs(results.stream().map(Result::costs).filter(Objects::nonNull).toList());
        }
        out.println();
        List<Result> failed =
                results.stream().filter(result -> !result.passed()).toList();
        failed.stream().limit(VERDICTS).forEach(this::verdict);
        if (failed.isEmpty()) {
            out.println("Every invariant and expectation held in every run.");
        } else if (failed.size() > VERDICTS) {
            String seeds = failed.stream()
                    .skip(VERDICTS)
                    .map(result -> Long.toString(result.options().seed()))
                    .collect(Collectors.joining(", "));
            out.println("VIOLATED with " + counted(failed.size() - VERDICTS, "more seed") + ": " + seeds);
        }
        out.flush();
    }

    private void costs(List<Costs> all) {
        row("datagrams of an agent until quiet", number(mean(all, Costs::datagramsPerAgentUntilQuiet)), "");
        row("entries received until quiet", number(mean(all, Costs::payloadsPerAgentUntilQuiet)), "");
        int most = all.stream().mapToInt(Costs::datagramsMost).max().orElseThrow();
        int carrying = all.stream().mapToInt(Costs::payloadsMost).max().orElseThrow();
        row("most datagrams in a round", Integer.toString(most), "of any agent in any round");
        row("most of them with entries", Integer.toString(carrying), "");
    }

    private static <T> double mean(List<T> all, ToDoubleFunction<T> figure) {
        return all.stream().mapToDouble(figure).average().orElseThrow();
    }

    private static String swarm(Result result) {
        String contacts = result.fanout() == 0 ? "contacts tuned by agents" : result.fanout() + " contacts a round";
        return result.costs() == null ? contacts : "a tree of groups";
    }

    /**
     * Returns what to expect. With latencies an update travels several hops in one round, and no theory says how many.
     * Nor is there one for a swarm that grows.
     */
    private static String theory(Result result) {
        if (result.timing() != TimingKind.LOCKSTEP || result.places() > result.agents()) {
            return "";
        }
        if (result.costs() != null) {
            int payloads = result.costs().payloadsMax();
            int least = Theory.tellingRoundsLeast(result.agents(), payloads);
            return "at least " + least + " with " + payloads + " entries sent a round";
        }
        int fanout = result.fanout() == 0 ? TUNED : result.fanout();
        return String.format(Locale.ROOT, "theory says %.1f without loss", Theory.rounds(result.agents(), fanout));
    }

    private void row(String name, String value, String beside) {
        line(String.format(Locale.ROOT, "  %-34s %16s   %s", name, value, beside));
    }

    private void line(String text) {
        out.println(text.stripTrailing());
    }

    private static String rounds(long rounds) {
        return rounds < 0 ? "never" : Long.toString(rounds);
    }

    private static String counted(int count, String thing) {
        return whole(count) + " " + thing + (count == 1 ? "" : "s");
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private static String millis(double nanos) {
        return String.format(Locale.ROOT, "%,.1f ms", nanos / 1e6);
    }

    private static String seconds(double value) {
        return String.format(Locale.ROOT, "%.2f s", value);
    }
}
