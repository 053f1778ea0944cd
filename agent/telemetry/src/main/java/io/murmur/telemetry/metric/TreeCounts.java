package io.murmur.telemetry.metric;

import io.murmur.hierarchical.election.ElectionEvent;
import io.murmur.hierarchical.election.ElectionRejection;
import io.murmur.hierarchical.facts.FactEvent;
import io.murmur.hierarchical.gather.GatherEvent;
import io.murmur.hierarchical.group.TopEvent;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.index.IndexEvent;
import io.murmur.hierarchical.legacy.LegacyEvent;
import io.murmur.hierarchical.spread.SpreadEvent;
import io.murmur.hierarchical.values.OwnersGone;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.schema.MurmurAttributes.CountOutcome;
import io.murmur.schema.MurmurAttributes.ElectionStep;
import io.murmur.schema.MurmurAttributes.FactAction;
import io.murmur.schema.MurmurAttributes.HierarchyChange;
import io.murmur.schema.MurmurAttributes.SubscriptionChange;
import io.murmur.telemetry.vocabulary.SwarmVocabulary;
import io.murmur.telemetry.vocabulary.TreeVocabulary;

/** Maps the events of the hierarchical kernel to {@link Cells}. */
@SuppressWarnings("EnumOrdinal") // cells are indexed by ordinal and never persisted
final class TreeCounts {
    private static final int ELECTION_REJECTIONS = Cells.REFUSALS;
    private static final int TREE_REJECTIONS = ELECTION_REJECTIONS + ElectionRejection.values().length;
    private static final int MULTICAST_REJECTIONS = TREE_REJECTIONS + TreeEvent.Reason.values().length;

    private TreeCounts() {}

    /** Counts an event. Events of unknown extensions have no cell. */
    static void count(Event.Extended event, Tally tally) {
        switch (event) {
            case TreeEvent.Elected(int _, long _, ElectionEvent elected) -> count(elected, tally);
            case TreeEvent.Rejected refused ->
                tally.add(TREE_REJECTIONS + refused.reason().ordinal(), 1);
            case TreeEvent other -> count(other, tally);
            case SpreadEvent spread -> count(spread, tally);
            case DecisionEvent decision -> count(decision, tally);
            case GatherEvent.Completed<?> gather ->
                tally.add(
                        Cells.GATHERS
                                + SwarmVocabulary.of(gather.result().outcome()).ordinal(),
                        1);
            case IndexEvent index -> count(index, tally);
            case TopEvent top ->
                tally.add(Cells.CHANGES + SwarmVocabulary.of(top).ordinal(), 1);
            case LegacyEvent _ -> tally.add(Cells.CHANGES + HierarchyChange.LEGACY.ordinal(), 1);
            case FactEvent.Dropped facts -> tally.add(Cells.FACTS + FactAction.DROPPED.ordinal(), facts.entries());
            case FactEvent.Rewritten facts -> tally.add(Cells.FACTS + FactAction.REWRITTEN.ordinal(), facts.entries());
            case OwnersGone gone -> tally.add(Cells.OWNERS_GONE, gone.owners());
            default -> {}
        }
    }

    private static void count(IndexEvent event, Tally tally) {
        SubscriptionChange change = SwarmVocabulary.of(event);
        if (change != null) {
            tally.add(Cells.SUBSCRIPTIONS + change.ordinal(), 1);
        } else if (event instanceof IndexEvent.Answered first) {
            tally.add(
                    Cells.LOOKUPS + SwarmVocabulary.of(first.lookup().status()).ordinal(), 1);
        }
    }

    private static void count(ElectionEvent event, Tally tally) {
        ElectionStep step = TreeVocabulary.of(event);
        if (step != null) {
            tally.add(Cells.STEPS + step.ordinal(), 1);
        }
        if (event instanceof ElectionEvent.SteppedDown down) {
            tally.add(Cells.RESIGNATIONS + TreeVocabulary.of(down.reason()).ordinal(), 1);
        } else if (event instanceof ElectionEvent.Rejected refused) {
            tally.add(ELECTION_REJECTIONS + refused.reason().ordinal(), 1);
        }
    }

    private static void count(TreeEvent event, Tally tally) {
        HierarchyChange change = TreeVocabulary.of(event);
        CountOutcome outcome = TreeVocabulary.outcome(event);
        if (change != null) {
            tally.add(Cells.CHANGES + change.ordinal(), 1);
        } else if (outcome != null) {
            tally.add(Cells.COUNTS + outcome.ordinal(), 1);
        }
    }

    private static void count(DecisionEvent event, Tally tally) {
        switch (event) {
            case DecisionEvent.EpochStarted _ -> tally.epochStarted();
            case DecisionEvent.Asked _, DecisionEvent.Agreed _ -> {} // covered by a gauge and a histogram
            case DecisionEvent.Voted _ -> tally.add(Cells.VOTES, 1);
            case DecisionEvent.Decided decided ->
                tally.add(Cells.RESULTS + decided.result().outcome().ordinal(), 1);
            case DecisionEvent.RoundFailed _ -> tally.add(Cells.FAILED_ROUNDS, 1);
            case DecisionEvent.Countersigned done ->
                tally.add(Cells.COUNTERSIGNATURES + done.step().ordinal(), 1);
            case DecisionEvent.Equivocated _ -> tally.add(Cells.CONTRADICTIONS, 1);
            case DecisionEvent.Rejected refused ->
                tally.add(Cells.DECISION_REFUSALS + refused.reason().ordinal(), 1);
        }
    }

    private static void count(SpreadEvent event, Tally tally) {
        switch (event) {
            case SpreadEvent.JobReceived carried -> {
                tally.add(Cells.JOBS, 1);
                tally.add(Cells.JOB_ENTRIES, carried.entries());
            }
            case SpreadEvent.Abandoned abandoned -> tally.add(Cells.ABANDONMENTS, abandoned.entries());
            case SpreadEvent.Announced announced ->
                tally.add(Cells.ANNOUNCEMENTS, (long) announced.contacts() * announced.entries());
            case SpreadEvent.Rejected _ -> tally.add(MULTICAST_REJECTIONS, 1);
        }
    }
}
