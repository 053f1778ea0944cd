package io.murmur.sidecar.feature.census;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.schema.MurmurAttributes.CensusRejection;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.log.DecisionLines;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.vocabulary.TreeVocabulary;
import io.murmur.voting.census.CensusEvent;
import io.murmur.voting.census.CensusResult;
import io.murmur.voting.census.proof.CensusQuestion;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Logs and counts the events of censuses. */
public final class CensusLog implements Observer {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.census.CensusLog");

    private volatile FeatureSignals signals = FeatureSignals.NONE;

    /** Starts counting. */
    public void start(FeatureSignals recorder) {
        signals = recorder;
    }

    @Override
    public void event(Event event) {
        if (event instanceof CensusEvent ofCensus) {
            record(ofCensus);
        }
    }

    private void record(CensusEvent event) {
        switch (event) {
            case CensusEvent.Asked(Hash id, CensusQuestion question) ->
                LOG.log(
                        Level.INFO,
                        "agent {0} asks the roll: {1}",
                        Encodings.hex(question.asker()),
                        text(id, question));
            case CensusEvent.Closed(Hash id, CensusQuestion question, CensusResult result) -> {
                signals.censusClosed(TreeVocabulary.of(result));
                String choice = result.stage() == CensusResult.Stage.CERTIFIED
                        ? "the asker reports that the roll chose "
                                + DecisionLines.line(
                                        question.question().choices().get(result.leading() - 1))
                        : "the roll made no choice";
                LOG.log(
                        Level.INFO,
                        "{0}: {1}; {2}",
                        choice,
                        text(id, question),
                        CensusDescriptions.explain(question, result, result.voters() > 0));
            }
            case CensusEvent.Voted _ -> {}
            case CensusEvent.Rejected(long _, CensusEvent.Reason reason) ->
                signals.censusRejected(
                        switch (reason) {
                            case MALFORMED -> CensusRejection.MALFORMED;
                            case SIGNATURE -> CensusRejection.SIGNATURE;
                            case LIMIT -> CensusRejection.LIMIT;
                        });
        }
    }

    private static String text(Hash id, CensusQuestion question) {
        return DecisionLines.line(question.question().text()) + " (census "
                + id.hex().substring(0, DecisionLines.ID_SHOWN) + ")";
    }
}
