package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.schema.testing.LiveCheck;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionView;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the metrics and spans of voting. */
class DecisionTelemetryTest {
    private static final long AGENT = 0x0f3a9c2e11d04b77L;
    private static final long NOW = 1_790_000_000_000_000_000L;
    private static final int QUORUM = 3;

    @RegisterExtension
    final LiveCheck live = new LiveCheck(new DerivedIds());

    @Test
    void everyKindOfEventIsAmongTheSamples() {
        assertEquals(
                Stream.of(DecisionEvent.class.getPermittedSubclasses()).collect(Collectors.toSet()),
                DecisionSamples.events().stream().map(Object::getClass).collect(Collectors.toSet()));
    }

    @Test
    void countsResultsByOutcomeAndRejectionsByReason() {
        try (Telemetry telemetry = telemetry()) {
            DecisionSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));

            assertEquals(
                    Map.of("decided", 1L, "no_quorum", 1L, "cancelled", 1L),
                    by(MurmurAttributes.QUESTION_OUTCOME, MurmurMetrics.QUESTION_RESULTS));
            assertEquals(
                    Map.of("malformed", 1L, "forged", 1L, "stranger", 1L),
                    by(MurmurAttributes.ERROR_TYPE, MurmurMetrics.DECISION_REFUSALS));
            assertEquals(
                    Map.of("signed", 1L, "verified", 1L, "rejected", 1L),
                    by(MurmurAttributes.COUNTERSIGNATURE_STEP, MurmurMetrics.DECISION_COUNTERSIGNATURES));
            assertEquals(1, value(MurmurMetrics.QUESTION_VOTES));
            assertEquals(1, value(MurmurMetrics.DECISION_FAILED_ROUNDS));
            assertEquals(1, value(MurmurMetrics.DECISION_CONTRADICTIONS));
        }
    }

    /** A question is due once a quorum agrees or its deadline has passed. */
    @Test
    void reportsOpenQuestionsByState() {
        try (Telemetry telemetry = telemetry()) {
            telemetry.observeDecisions(() -> DecisionSamples.view(
                    DecisionSamples.poll(Long.MAX_VALUE, QUORUM - 1),
                    DecisionSamples.poll(Long.MAX_VALUE, QUORUM),
                    DecisionSamples.poll(0, 0)));

            assertEquals(
                    Map.of("answering", 1L, "due", 2L),
                    by(MurmurAttributes.QUESTION_STATE, MurmurMetrics.QUESTION_OPEN));
            assertEquals(DecisionSamples.VOTERS, value(MurmurMetrics.EPOCH_VOTERS));
            assertEquals(1, value(MurmurMetrics.AGENT_VOTER));
        }
    }

    @Test
    void votingMetricsAppearAtZeroOnceVotersAreKnown() {
        Set<String> ofDecisions = Set.of(
                MurmurMetrics.QUESTION_OPEN.name(),
                MurmurMetrics.QUESTION_RESULTS.name(),
                MurmurMetrics.QUESTION_VOTES.name(),
                MurmurMetrics.DECISION_FAILED_ROUNDS.name(),
                MurmurMetrics.DECISION_CONTRADICTIONS.name(),
                MurmurMetrics.DECISION_REFUSALS.name(),
                MurmurMetrics.EPOCH_VOTERS.name(),
                MurmurMetrics.AGENT_VOTER.name());
        try (Telemetry telemetry = telemetry()) {
            telemetry.observeDecisions(() -> DecisionView.NONE);
            telemetry.record(AGENT, NOW, new Event.RoundStarted(3, 2));
            assertEquals(Set.of(), exported(ofDecisions));

            telemetry.observeDecisions(DecisionSamples::view);
            telemetry.record(AGENT, NOW, new DecisionEvent.EpochStarted(0, DecisionSamples.VOTERS, true, false));
            assertEquals(ofDecisions, exported(ofDecisions));
            assertEquals(0, value(MurmurMetrics.DECISION_CONTRADICTIONS));
        }
    }

    @Test
    void thePassportGaugeIsExportedOnlyWithASource() {
        Set<String> ofPassports = Set.of(MurmurMetrics.PASSPORT_REMAINING.name());
        try (Telemetry telemetry = telemetry()) {
            assertEquals(Set.of(), exported(ofPassports));

            telemetry.observePassport(() -> 0);
            assertEquals(0, value(MurmurMetrics.PASSPORT_REMAINING));
        }
    }

    @Test
    void votesAndResultsAreInTheTraceOfTheirQuestion() {
        try (Telemetry telemetry = Telemetry.of(live.openTelemetry(), SpanPolicy.all(), FollowSettings.NONE, 42)) {
            QuestionResult result =
                    new QuestionResult(DecisionSamples.QUESTION, QuestionOutcome.DECIDED, 1, Bytes.NONE);
            telemetry.record(AGENT, NOW, DecisionSamples.questionArrived());
            telemetry.record(AGENT, NOW + 5, new DecisionEvent.Voted(DecisionSamples.QUESTION, 1));
            telemetry.record(AGENT, NOW + 9, new DecisionEvent.Decided(result, 0, 0));
            telemetry.record(AGENT, NOW + 9, new DecisionEvent.Voted(Hash.ZERO, 1));

            List<SpanData> spans = live.spans();
            assertEquals(
                    List.of("process", "vote", "decision"),
                    spans.stream().map(SpanData::getName).toList());
            SpanData question = spans.getFirst();
            for (SpanData span : spans.subList(1, 3)) {
                assertEquals(question.getTraceId(), span.getTraceId());
                assertEquals(question.getSpanId(), span.getParentSpanId());
            }
            assertEquals(3, spans.stream().map(SpanData::getSpanId).distinct().count());
            SpanData decision = spans.getLast();
            assertEquals(9, decision.getEndEpochNanos() - decision.getStartEpochNanos());
        }
    }

    private Telemetry telemetry() {
        return Telemetry.of(live.openTelemetry(), SpanPolicy.off(), FollowSettings.NONE, 42);
    }

    private Set<String> exported(Set<String> among) {
        return live.metrics().stream()
                .map(MetricData::getName)
                .filter(among::contains)
                .collect(Collectors.toSet());
    }

    private long value(Signal.Metric metric) {
        List<LongPointData> points = List.copyOf(points(metric));
        assertEquals(1, points.size());
        return points.getFirst().getValue();
    }

    private Map<String, Long> by(AttributeKey<String> key, Signal.Metric metric) {
        return points(metric).stream()
                .collect(Collectors.toMap(point -> point.getAttributes().get(key), LongPointData::getValue));
    }

    private Collection<LongPointData> points(Signal.Metric metric) {
        MetricData data = live.metrics().stream()
                .filter(one -> one.getName().equals(metric.name()))
                .findFirst()
                .orElseThrow();
        return switch (data.getType()) {
            case LONG_GAUGE -> data.getLongGaugeData().getPoints();
            default -> data.getLongSumData().getPoints();
        };
    }
}
