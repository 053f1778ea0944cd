package io.murmur.telemetry.metric;

import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.values.OwnersGone;
import io.murmur.hierarchical.tree.bridge.FlatAgentsEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.election.ElectionRejection;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.schema.MurmurAttributes.CountOutcome;
import io.murmur.schema.MurmurAttributes.ElectionStep;
import io.murmur.schema.MurmurAttributes.FactAction;
import io.murmur.schema.MurmurAttributes.HierarchyChange;
import io.murmur.schema.MurmurAttributes.SubscriptionChange;
import io.murmur.telemetry.vocabulary.SwarmVocabulary;
import io.murmur.telemetry.vocabulary.TreeVocabulary;
import io.murmur.voting.chain.DecisionEvent;

/** Maps the events of the hierarchical kernel to {@link Cells}. */
@SuppressWarnings("EnumOrdinal") // cells are indexed by ordinal and never persisted
final class TreeCounts {
    private static final int ELECTION_REJECTIONS = Cells.REFUSALS;
    private static final int TREE_REJECTIONS = ELECTION_REJECTIONS + ElectionRejection.values().length;
    private static final int MULTICAST_REJECTIONS = TREE_REJECTIONS + TreeEvent.Reason.values().length;

    private TreeCounts() {}

    /** Counts an event. Events of unknown extensions have no cell. */
    static void count(Event.Extended event, EventCounts counts) {
        switch (event) {
            case TreeEvent.Elected(int _, long _, ElectionEvent elected) -> count(elected, counts);
            case TreeEvent.Rejected refused ->
                counts.add(TREE_REJECTIONS + refused.reason().ordinal(), 1);
            case TreeEvent other -> count(other, counts);
            case SpreadEvent spread -> count(spread, counts);
            case DecisionEvent decision -> count(decision, counts);
            case GatherEvent.Completed<?> gather ->
                counts.add(
                        Cells.GATHERS
                                + SwarmVocabulary.of(gather.result().outcome()).ordinal(),
                        1);
            case IndexEvent index -> count(index, counts);
            case TopEvent top ->
                counts.add(Cells.CHANGES + SwarmVocabulary.of(top).ordinal(), 1);
            case FlatAgentsEvent _ -> counts.add(Cells.CHANGES + HierarchyChange.LEGACY.ordinal(), 1);
            case FactEvent.Dropped facts -> counts.add(Cells.FACTS + FactAction.DROPPED.ordinal(), facts.entries());
            case FactEvent.Rewritten facts -> counts.add(Cells.FACTS + FactAction.REWRITTEN.ordinal(), facts.entries());
            case CollectionEvent.Reconciled reconciled -> {
                counts.add(Cells.RESCUED, reconciled.rescued());
                counts.add(Cells.DISCARDED, reconciled.discarded().size());
            }
            case HandedOver e
            when e.failed() -> counts.add(Cells.UNCONFIRMED, e.atRisk().size());
            case OwnersGone gone -> counts.add(Cells.OWNERS_GONE, gone.owners());
            default -> {}
        }
    }

    private static void count(IndexEvent event, EventCounts counts) {
        SubscriptionChange change = SwarmVocabulary.of(event);
        if (change != null) {
            counts.add(Cells.SUBSCRIPTIONS + change.ordinal(), 1);
        } else if (event instanceof IndexEvent.Answered first) {
            counts.add(
                    Cells.LOOKUPS + SwarmVocabulary.of(first.lookup().status()).ordinal(), 1);
        }
    }

    private static void count(ElectionEvent event, EventCounts counts) {
        ElectionStep step = TreeVocabulary.of(event);
        if (step != null) {
            counts.add(Cells.STEPS + step.ordinal(), 1);
        }
        if (event instanceof ElectionEvent.SteppedDown down) {
            counts.add(Cells.RESIGNATIONS + TreeVocabulary.of(down.reason()).ordinal(), 1);
        } else if (event instanceof ElectionEvent.Rejected refused) {
            counts.add(ELECTION_REJECTIONS + refused.reason().ordinal(), 1);
        }
    }

    private static void count(TreeEvent event, EventCounts counts) {
        HierarchyChange change = TreeVocabulary.of(event);
        CountOutcome outcome = TreeVocabulary.outcome(event);
        if (change != null) {
            counts.add(Cells.CHANGES + change.ordinal(), 1);
        } else if (outcome != null) {
            counts.add(Cells.COUNTS + outcome.ordinal(), 1);
        }
    }

    private static void count(DecisionEvent event, EventCounts counts) {
        switch (event) {
            case DecisionEvent.EpochStarted _ -> counts.epochStarted();
            case DecisionEvent.Asked _, DecisionEvent.Agreed _ -> {} // covered by a gauge and a histogram
            case DecisionEvent.Voted _ -> counts.add(Cells.VOTES, 1);
            case DecisionEvent.Decided decided ->
                counts.add(Cells.RESULTS + decided.result().outcome().ordinal(), 1);
            case DecisionEvent.RoundFailed _ -> counts.add(Cells.FAILED_ROUNDS, 1);
            case DecisionEvent.Countersigned done ->
                counts.add(Cells.COUNTERSIGNATURES + done.step().ordinal(), 1);
            case DecisionEvent.Equivocated _ -> counts.add(Cells.CONTRADICTIONS, 1);
            case DecisionEvent.Rejected refused ->
                counts.add(Cells.DECISION_REFUSALS + refused.reason().ordinal(), 1);
        }
    }

    private static void count(SpreadEvent event, EventCounts counts) {
        switch (event) {
            case SpreadEvent.JobReceived carried -> {
                counts.add(Cells.JOBS, 1);
                counts.add(Cells.JOB_ENTRIES, carried.entries());
            }
            case SpreadEvent.Abandoned abandoned -> counts.add(Cells.ABANDONMENTS, abandoned.entries());
            case SpreadEvent.Announced announced ->
                counts.add(Cells.ANNOUNCEMENTS, (long) announced.contacts() * announced.entries());
            case SpreadEvent.Rejected _ -> counts.add(MULTICAST_REJECTIONS, 1);
        }
    }
}
