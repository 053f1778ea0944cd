package io.murmur.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.AggregateOperation;
import io.murmur.schema.MurmurAttributes.CallOutcome;
import io.murmur.schema.MurmurAttributes.CallSide;
import io.murmur.schema.MurmurAttributes.CensusOutcome;
import io.murmur.schema.MurmurAttributes.CensusRejection;
import io.murmur.schema.MurmurAttributes.CheckKind;
import io.murmur.schema.MurmurAttributes.HandlerTrigger;
import io.murmur.schema.MurmurAttributes.KeyringStep;
import io.murmur.schema.MurmurAttributes.LockOutcome;
import io.murmur.schema.MurmurAttributes.MergingKind;
import io.murmur.schema.MurmurAttributes.MergingOutcome;
import io.murmur.schema.MurmurAttributes.QueryOutcome;
import io.murmur.schema.MurmurAttributes.QueryResponder;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of {@link FeatureRecorder}. */
public record FeatureInstruments(
        DoubleHistogram checks,
        DoubleHistogram handlers,
        DoubleHistogram queries,
        DoubleHistogram responses,
        DoubleHistogram calls,
        DoubleHistogram locks,
        LongCounter censuses,
        LongCounter censusRejections,
        LongCounter merges,
        DoubleHistogram aggregates,
        DoubleHistogram keys) {
    /** The upper bound on the number of series. A change of keys has at most five kinds of error. */
    public static final int SERIES = CheckKind.values().length * ServiceHealth.values().length
            + HandlerTrigger.values().length
            + MergingKind.values().length * MergingOutcome.values().length
            + QueryOutcome.values().length
            + QueryResponder.values().length
            + CallSide.values().length * CallOutcome.values().length
            + LockOutcome.values().length
            + 1 // both operations on a lock can fail
            + AggregateOperation.values().length * 4
            + CensusOutcome.values().length
            + CensusRejection.values().length
            + KeyringStep.values().length * 6;

    /** Ranges from a check on loopback to a long wait for a lock. */
    private static final List<Double> SECONDS = List.of(.001, .005, .025, .1, .25, 1., 2.5, 10., 60.);

    /** By side and outcome. Built once, because an agent makes tens of thousands of calls a second. */
    static final Attributes[][] CALLS = Stream.of(CallSide.values())
            .map(side -> Stream.of(CallOutcome.values())
                    .map(outcome -> Attributes.of(
                            MurmurAttributes.CALL_SIDE, side.value(), MurmurAttributes.CALL_OUTCOME, outcome.value()))
                    .toArray(Attributes[]::new))
            .toArray(Attributes[][]::new);

    /** Ranges from a call on loopback to the longest deadline. */
    private static final List<Double> CALL_SECONDS =
            List.of(.00025, .001, .005, .025, .1, .5, 2.5, 10., 60., 600., 3600.);

    FeatureInstruments(Meter meter) {
        this(
                seconds(MurmurMetrics.checkDuration(meter)),
                seconds(MurmurMetrics.handlerDuration(meter)),
                seconds(MurmurMetrics.queryDuration(meter)),
                seconds(MurmurMetrics.queryResponseDuration(meter)),
                MurmurMetrics.callDuration(meter)
                        .setExplicitBucketBoundariesAdvice(CALL_SECONDS)
                        .build(),
                seconds(MurmurMetrics.lockDuration(meter)),
                MurmurMetrics.censusResults(meter).build(),
                MurmurMetrics.censusRejections(meter).build(),
                MurmurMetrics.mergingChanges(meter).build(),
                seconds(MurmurMetrics.aggregateDuration(meter)),
                seconds(MurmurMetrics.keyringChangeDuration(meter)));
    }

    private static DoubleHistogram seconds(DoubleHistogramBuilder builder) {
        return builder.setExplicitBucketBoundariesAdvice(SECONDS).build();
    }
}
