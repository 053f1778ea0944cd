package io.murmur.sim.operation;

import io.murmur.hierarchical.query.aggregate.ReadingProof;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.aggregate.TotalVerifier;
import io.murmur.hierarchical.query.aggregate.TotalVerifier.Verdict;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Compares totals with what the agents have reported. It computes the truth without the kernel's summaries. */
final class AggregateJudge {
    private static final double QUANTILE_ERROR_MAX = 0.05;
    /** About five standard errors. */
    private static final double DISTINCT_ERROR_MAX = 0.17;

    private final Swarm swarm;
    private final Truth truth;
    private final ReportedValues values;
    private final Hasher hasher = new Hasher();

    AggregateJudge(Swarm swarm, Truth truth, ReportedValues values) {
        this.swarm = swarm;
        this.truth = truth;
        this.values = values;
    }

    /**
     * Records the differences from the truth, and returns the total in words.
     *
     * @param asked the round before which its gather started
     */
    String judge(AggregateQuery query, Total total, long asked, Judgement to) {
        int number = FactPlan.readingNumber(query.definition().name());
        Summary summary = total.summary();
        Stats stats = summary.stats();
        long[] sorted = IntStream.range(0, truth.capacity())
                .filter(truth::isLive)
                .mapToLong(agent -> values.latest(agent, number))
                .sorted()
                .toArray();
        long sum = LongStream.of(sorted).sum();
        boolean exact = stats.count() == sorted.length && stats.sum().equals(BigInteger.valueOf(sum));
        to.count("values", stats.count(), truth.count(asked, _ -> true));
        to.compare(exact, exact || isPossible(stats.sum(), number, asked, to), "the sum is " + Reading.decimal(sum));
        return String.format(Locale.ROOT, "%,d values with the sum %s", stats.count(), Reading.decimal(stats.sum()))
                + (exact && sorted.length > 0 ? sketch(summary, sorted, to) : "")
                + proof(query, total, asked, to);
    }

    /** Returns whether a sum lies within the bounds that recent changes and missing agents leave. */
    private boolean isPossible(BigInteger sum, int number, long asked, Judgement of) {
        long least = 0;
        long most = 0;
        // a replaced agent counts beside its successor until it is declared dead, like any that has crashed
        IntStream current = IntStream.range(0, truth.capacity()).filter(agent -> truth.isPossible(agent, asked));
        for (int agent :
                IntStream.concat(current, IntStream.of(truth.replaced(asked))).toArray()) {
            LongSummaryStatistics possible =
                    values.outdated(agent, number, truth, asked).summaryStatistics();
            possible.accept(values.latest(agent, number));
            if (!of.isWhole() || !truth.isCertain(agent, asked)) {
                possible.accept(0);
            }
            least += possible.getMin();
            most += possible.getMax();
        }
        return sum.compareTo(BigInteger.valueOf(least)) >= 0 && sum.compareTo(BigInteger.valueOf(most)) <= 0;
    }

    /** Checks the other figures of a summary whose count and sum are exact. */
    private static String sketch(Summary summary, long[] sorted, Judgement to) {
        to.require(
                summary.stats().min() == sorted[0] && summary.stats().max() == sorted[sorted.length - 1],
                "the extremes differ");
        return switch (summary.shape().kind()) {
            case PLAIN, TEXT -> "";
            case TOP -> {
                List<Long> highest = LongStream.of(sorted)
                        .skip(Math.max(0, sorted.length - summary.shape().k()))
                        .boxed()
                        .toList()
                        .reversed();
                to.require(
                        summary.top().stream()
                                .map(sample -> sample.reading().value())
                                .toList()
                                .equals(highest),
                        "the top values differ");
                yield ", the top " + highest.size();
            }
            case HISTOGRAM -> {
                double worst = IntStream.range(1, 100)
                        .mapToDouble(percent -> error(
                                summary.quantile(percent / 100.0),
                                sorted[Math.ceilDiv(percent * sorted.length, 100) - 1]))
                        .max()
                        .orElseThrow();
                yield within("percentiles", worst, QUANTILE_ERROR_MAX, to);
            }
            case DISTINCT ->
                within(
                        "distinct count",
                        error(
                                summary.distinct(),
                                LongStream.of(sorted).distinct().count()),
                        DISTINCT_ERROR_MAX,
                        to);
        };
    }

    private static double error(long estimate, long actual) {
        return Math.abs((double) (estimate - actual) / actual);
    }

    private static String within(String what, double error, double max, Judgement to) {
        to.require(error <= max, "the error of the " + what + " is too high");
        return String.format(Locale.ROOT, ", %s within %.1f %%", what, 100 * error);
    }

    private String proof(AggregateQuery query, Total total, long asked, Judgement to) {
        Verdict verdict = new TotalVerifier(query.definition(), hasher, swarm::isSigned, swarm::genuine).verify(total);
        if (verdict instanceof Verdict.Invalid(String reason)) {
            to.require(false, reason);
        }
        ReadingProof proof = total.proof();
        if (proof != null) {
            return ", proven in " + proof.links().size() + (proof.links().size() == 1 ? " step" : " steps");
        }
        if (query.proven() != 0) {
            int agent = IntStream.range(0, truth.capacity())
                    .filter(index -> swarm.population().id(index) == query.proven())
                    .findFirst()
                    .orElseThrow();
            to.lacks(agent, truth.isCertain(agent, asked));
        }
        return "";
    }
}
