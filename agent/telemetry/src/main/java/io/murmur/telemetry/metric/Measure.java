package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.telemetry.vocabulary.Series;
import io.opentelemetry.api.common.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The definition of a histogram.
 *
 * @param metric its name, unit and description
 * @param number its index in {@link #ALL}
 * @param series the attributes of each series
 * @param bounds the inclusive upper bounds of the buckets
 */
record Measure(Signal.Metric metric, int number, List<Attributes> series, List<Double> bounds) {
    /** Ranges from a loopback round trip to an update delayed by a partition. */
    private static final List<Double> SECONDS =
            List.of(.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1., 2.5, 5., 10., 60.);

    private static final List<Double> HOPS = IntStream.of(1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 24, 32)
            .asDoubleStream()
            .boxed()
            .toList();

    private static final List<Measure> NUMBERED = new ArrayList<>();

    /** By {@link io.murmur.protocol.host.Event.Agreement}. */
    static final Measure EXCHANGES = of(MurmurMetrics.GOSSIP_EXCHANGE_DURATION, Series.AGREEMENTS, SECONDS);

    static final Measure DELAYS = of(MurmurMetrics.GOSSIP_PROPAGATION_DELAY, Series.PLAIN, SECONDS);
    static final Measure HOP_COUNTS = of(MurmurMetrics.GOSSIP_PROPAGATION_HOPS, Series.PLAIN, HOPS);
    /** By {@link io.murmur.protocol.host.Event.ProbeOutcome}. */
    static final Measure PROBES = of(MurmurMetrics.PROBE_DURATION, Series.PROBES, SECONDS);
    /** By level. */
    static final Measure ELECTIONS = of(MurmurMetrics.ELECTION_DURATION, Series.LEVELS, SECONDS);

    static final Measure DECISIONS = of(MurmurMetrics.DECISION_DURATION, Series.PLAIN, SECONDS);

    /** By {@link io.murmur.schema.MurmurAttributes.GatherKind}. */
    static final Measure GATHERS = of(MurmurMetrics.GATHER_DURATION, Series.GATHER_KINDS, SECONDS);

    static final Measure LOOKUPS = of(MurmurMetrics.LOOKUP_DURATION, Series.PLAIN, SECONDS);

    static final List<Measure> ALL = List.copyOf(NUMBERED);

    private static Measure of(Signal.Metric metric, List<Attributes> series, List<Double> bounds) {
        Measure measure = new Measure(metric, NUMBERED.size(), series, bounds);
        NUMBERED.add(measure);
        return measure;
    }
}
