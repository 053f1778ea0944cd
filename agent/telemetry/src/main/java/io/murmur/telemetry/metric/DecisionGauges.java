package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes.QuestionState;
import io.murmur.schema.MurmurMetrics;
import io.murmur.telemetry.vocabulary.Series;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.DecisionView.QuestionTally;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.Deductions;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gauges of an agent's open questions and voters. They report nothing until the agent knows a voter set. */
public final class DecisionGauges implements AutoCloseable {
    /** One for each question state, and one each for the number of voters, whether this agent votes, and its penalty. */
    public static final int SERIES = Series.QUESTIONS.size() + 3;

    private final ObservableLongMeasurement questions;
    private final ObservableLongMeasurement voters;
    private final ObservableLongMeasurement voter;
    private final ObservableDoubleMeasurement penalty;
    private final BatchCallback callback;
    private volatile @Nullable Supplier<DecisionView> decisions;

    public DecisionGauges(Meter meter) {
        questions = MurmurMetrics.questionOpen(meter).buildObserver();
        voters = MurmurMetrics.epochVoters(meter).buildObserver();
        voter = MurmurMetrics.agentVoter(meter).buildObserver();
        penalty = MurmurMetrics.voterPenalty(meter).buildObserver();
        callback = meter.batchCallback(this::observe, questions, voters, voter, penalty);
    }

    public void setSource(Supplier<DecisionView> now) {
        decisions = now;
    }

    @Override
    public void close() {
        callback.close();
    }

    private void observe() {
        Supplier<DecisionView> known = decisions;
        DecisionView now = known == null ? DecisionView.NONE : known.get();
        SignedEpoch founding = now.currentEpoch();
        if (founding != null) {
            VoterSet all = founding.epoch().voterSet();
            questions(now, all);
            voters.record(founding.epoch().votes());
            voter.record(now.self() >= 0 && all.weight(now.self()) > 0 ? 1 : 0);
            penalty(founding.epoch(), now.self());
        }
    }

    private void penalty(Epoch epoch, int self) {
        if (self >= 0 && epoch.rule() == WeightRule.FACTORS) {
            penalty.record((double) epoch.factors()
                            .penalty(epoch.voters().get(self).standing().scores())
                    / Deductions.WHOLE);
        }
    }

    @SuppressWarnings("EnumOrdinal") // series are in enum order
    private void questions(DecisionView now, VoterSet voters) {
        long nowMillis = System.currentTimeMillis();
        Map<QuestionState, Long> counts = new EnumMap<>(QuestionState.class);
        now.open().forEach(tally -> counts.merge(state(tally, voters, nowMillis), 1L, Long::sum));
        for (QuestionState state : QuestionState.values()) {
            questions.record(counts.getOrDefault(state, 0L), Series.QUESTIONS.get(state.ordinal()));
        }
    }

    private static QuestionState state(QuestionTally tally, VoterSet voters, long nowMillis) {
        return tally.isDue(voters, nowMillis) ? QuestionState.DUE : QuestionState.ANSWERING;
    }
}
