package io.murmur.schema.live;

import io.murmur.schema.Schema;
import io.murmur.schema.check.Coverage;
import io.murmur.schema.check.Finding;
import io.murmur.schema.check.SampleChecker;
import io.murmur.schema.check.SampleVerdict;
import io.murmur.schema.check.Statistics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One live-check, which checks received samples and collects the findings. Thread-safe. Memory is bounded: beyond the
 * limits, samples and findings are only counted.
 */
public final class Session {
    /** The maximum number of samples in a report, including nested ones. */
    private static final int SAMPLES_MAX = 100_000;

    private static final int FINDINGS_MAX = 10_000;

    private final SampleChecker checker;
    private final Statistics statistics;
    private final Coverage coverage;
    private final boolean keeping;
    private final List<SampleVerdict> verdicts = new ArrayList<>();
    private final Map<Finding, Long> violations = new LinkedHashMap<>();
    private long kept;
    private long leftOut;

    /**
     * Creates an empty session.
     *
     * @param keeping whether the report includes each sample as well as the totals
     */
    public Session(Schema schema, boolean keeping) {
        this.checker = new SampleChecker(schema);
        this.statistics = new Statistics(schema);
        this.coverage = new Coverage(schema);
        this.keeping = keeping;
    }

    /** Checks the samples of one request. */
    public void add(List<ReceivedSample> samples) {
        samples.forEach(this::one);
    }

    private synchronized void one(ReceivedSample received) {
        SampleVerdict verdict = checker.check(received.sample(), received.resource());
        statistics.add(verdict);
        coverage.saw(received.sample());
        verdict.all()
                .flatMap(each -> each.findings().stream())
                .filter(Finding::violation)
                .forEach(this::violation);
        keep(verdict);
    }

    private void violation(Finding finding) {
        if (violations.size() < FINDINGS_MAX || violations.containsKey(finding)) {
            violations.merge(finding, 1L, Long::sum);
        }
    }

    private void keep(SampleVerdict verdict) {
        long size = verdict.all().count();
        if (keeping && kept + size <= SAMPLES_MAX) {
            kept += size;
            verdicts.add(verdict);
        } else {
            leftOut++;
        }
    }

    /** Returns the report on all samples so far. */
    public synchronized Report report() {
        return new Report(statistics, coverage, List.copyOf(verdicts), leftOut, new LinkedHashMap<>(violations));
    }
}
