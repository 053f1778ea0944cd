package io.murmur.telemetry;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.census.CensusEvent;
import io.murmur.voting.census.CensusResult;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.RollHeader;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.DecisionView.QuestionTally;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.proof.Question;
import io.murmur.voting.proof.StartedEpoch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sample voting events of every type, reason and outcome, and sample views. */
final class DecisionSamples {
    static final int VOTERS = 4;
    private static final Question TEXT = new Question("roll out v2", Question.YES_OR_NO, 0);
    private static final Entry ENTRY = Entry.put(
            new Origin(79, EventSamples.PEER, Scope.SWARM),
            OwnedKey.of(Hash.of(EventSamples.PEER, 0, 0, 0), "question".getBytes(StandardCharsets.UTF_8)),
            TEXT.encode().toArray(),
            new Hasher());
    static final Hash QUESTION = Question.id(ENTRY.keyBytes(), TEXT.encode(), new Hasher());

    private DecisionSamples() {}

    /** Returns the event that delivers the question. */
    static Event questionArrived() {
        return new Event.EntryApplied(ENTRY, EventSamples.PEER, 1, 1_000, null, false);
    }

    /** Returns every event, each preceded by the question's arrival. */
    static List<Event> all() {
        return events().stream()
                .flatMap(event -> Stream.of(questionArrived(), event))
                .toList();
    }

    /** Returns every end of a census, each after the arrival of an entry with its id. */
    static List<Event> census() {
        CensusQuestion asked =
                new CensusQuestion(new RollHeader(Hash.ZERO, 1, 1, Bytes.NONE), EventSamples.PEER, 1, TEXT);
        return Stream.of(CensusResult.Stage.values())
                .map(stage -> new CensusResult(stage, 1, List.of(1L, 0L, 0L)))
                .filter(result -> !result.isOpen())
                .flatMap(result -> Stream.of(questionArrived(), new CensusEvent.Closed(QUESTION, asked, result)))
                .toList();
    }

    static List<Event> events() {
        List<Event> events = new ArrayList<>(List.of(
                new DecisionEvent.EpochStarted(0, VOTERS, true, false),
                new DecisionEvent.Asked(QUESTION, EventSamples.PEER),
                new DecisionEvent.Voted(QUESTION, 1),
                new DecisionEvent.Agreed(3, 0, 1_000_000),
                new DecisionEvent.RoundFailed(3, 0),
                new DecisionEvent.Equivocated(Evidence.Kind.VOTES, EventSamples.PEER)));
        for (QuestionOutcome outcome : QuestionOutcome.values()) {
            int choice = outcome == QuestionOutcome.DECIDED ? 1 : 0;
            QuestionResult result = new QuestionResult(QUESTION, outcome, choice, Bytes.NONE);
            events.add(new DecisionEvent.Decided(result, 3, 1));
        }
        for (DecisionEvent.Countersigned.Step step : DecisionEvent.Countersigned.Step.values()) {
            events.add(new DecisionEvent.Countersigned(step));
        }
        for (DecisionEvent.Reason reason : DecisionEvent.Reason.values()) {
            events.add(new DecisionEvent.Rejected(EventSamples.PEER, reason));
        }
        return events;
    }

    /** Returns the view of a voter with these open questions. */
    static DecisionView view(QuestionTally... open) {
        List<Nominee> nominees = IntStream.range(0, VOTERS)
                .mapToObj(voter -> new Nominee(Bytes.of(new byte[] {(byte) voter}), 1, "principal " + voter))
                .toList();
        Epoch epoch = Epoch.named(null, 0, Hash.ZERO, WeightRule.FACTORS, nominees, new Hasher());
        NavigableMap<Integer, StartedEpoch> epochs =
                new TreeMap<>(Map.of(0, new StartedEpoch(new SignedEpoch(epoch, Bytes.NONE), null)));
        return new DecisionView(epochs, 2, List.of(open), Map.of(), Map.of(), Map.of());
    }

    /** Returns an open question with {@code votes} votes for its first choice. */
    static QuestionTally poll(long endMillis, long votes) {
        Question question = new Question("roll out v2", Question.YES_OR_NO, endMillis);
        AskedQuestion asked = new AskedQuestion(QUESTION, Bytes.NONE, question, EventSamples.PEER);
        return new QuestionTally(asked, List.of(votes, 0L, 0L), 0);
    }
}
