package io.murmur.telemetry.vocabulary;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.CensusOutcome;
import io.murmur.schema.MurmurAttributes.CountOutcome;
import io.murmur.schema.MurmurAttributes.ElectionStep;
import io.murmur.schema.MurmurAttributes.HierarchyChange;
import io.murmur.schema.MurmurAttributes.LeaderResignationReason;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.census.CensusResult;
import org.jspecify.annotations.Nullable;

/** Maps the enums and events of the hierarchical kernel to the registry's attribute values. */
public final class TreeVocabulary {
    private TreeVocabulary() {}

    public static LeaderResignationReason of(ElectionEvent.Reason reason) {
        return switch (reason) {
            case LEASE_ENDED -> LeaderResignationReason.LEASE_ENDED;
            case HIGHER_TERM -> LeaderResignationReason.HIGHER_TERM;
            case HANDED_OVER -> LeaderResignationReason.HANDED_OVER;
            case LEFT -> LeaderResignationReason.LEFT;
        };
    }

    public static MurmurAttributes.QuestionOutcome of(QuestionOutcome outcome) {
        return switch (outcome) {
            case DECIDED -> MurmurAttributes.QuestionOutcome.DECIDED;
            case NO_QUORUM -> MurmurAttributes.QuestionOutcome.NO_QUORUM;
            case CANCELLED -> MurmurAttributes.QuestionOutcome.CANCELLED;
        };
    }

    /** Returns the election step, or null for a rejected message. */
    public static @Nullable ElectionStep of(ElectionEvent event) {
        return switch (event) {
            case ElectionEvent.BecamePreCandidate _ -> ElectionStep.ASKED;
            case ElectionEvent.BecameCandidate _ -> ElectionStep.STOOD;
            case ElectionEvent.BecameLeader _ -> ElectionStep.WON;
            case ElectionEvent.LeaseAcquired _ -> ElectionStep.LEASE_BEGAN;
            case ElectionEvent.SteppedDown _ -> ElectionStep.STEPPED_DOWN;
            case ElectionEvent.LeadershipTransferred _ -> ElectionStep.HANDED_OVER;
            case ElectionEvent.Followed _ -> ElectionStep.FOLLOWED;
            case ElectionEvent.Voted _ -> ElectionStep.VOTED;
            case ElectionEvent.Configured _ -> ElectionStep.CONFIGURED;
            case ElectionEvent.Removed _ -> ElectionStep.REMOVED;
            case ElectionEvent.Rejected _ -> null;
        };
    }

    /** Returns the change to the tree, or null if the event is not one. */
    public static @Nullable HierarchyChange of(TreeEvent event) {
        return switch (event) {
            case TreeEvent.Regrouped _ -> HierarchyChange.REGROUPING;
            case TreeEvent.Split _ -> HierarchyChange.DIVISION;
            case TreeEvent.Merged _ -> HierarchyChange.MERGER;
            case TreeEvent.Listed e -> e.isNew() ? HierarchyChange.LISTING : HierarchyChange.UPDATE;
            case TreeEvent.Vanished _ -> HierarchyChange.LOSS;
            case TreeEvent.Abandoned _ -> HierarchyChange.ABANDONMENT;
            case TreeEvent.Referred _ -> HierarchyChange.REFERRAL;
            case TreeEvent.Elected _, TreeEvent.Counted _, TreeEvent.CountTimedOut _, TreeEvent.Rejected _ -> null;
        };
    }

    /** Returns the outcome of a swarm count, or null for any other event. */
    public static @Nullable CountOutcome outcome(TreeEvent event) {
        return switch (event) {
            case TreeEvent.Counted e -> e.headcount().partial() ? CountOutcome.PARTIAL : CountOutcome.WHOLE;
            case TreeEvent.CountTimedOut _ -> CountOutcome.UNANSWERED;
            case TreeEvent.Elected _,
                    TreeEvent.Regrouped _,
                    TreeEvent.Split _,
                    TreeEvent.Merged _,
                    TreeEvent.Listed _,
                    TreeEvent.Vanished _,
                    TreeEvent.Abandoned _,
                    TreeEvent.Referred _,
                    TreeEvent.Rejected _ -> null;
        };
    }

    public static CensusOutcome of(CensusResult result) {
        return switch (result.stage()) {
            case CERTIFIED -> CensusOutcome.DECIDED;
            case SPLIT -> CensusOutcome.SPLIT;
            case EXPIRED -> CensusOutcome.EXPIRED;
            case CANCELLED -> CensusOutcome.CANCELLED;
            case OPEN -> throw new IllegalArgumentException("the census is open");
        };
    }
}
