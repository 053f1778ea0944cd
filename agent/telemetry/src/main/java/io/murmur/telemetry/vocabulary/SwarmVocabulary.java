package io.murmur.telemetry.vocabulary;

import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.schema.MurmurAttributes.GatherKind;
import io.murmur.schema.MurmurAttributes.GatherOutcome;
import io.murmur.schema.MurmurAttributes.HierarchyChange;
import io.murmur.schema.MurmurAttributes.LookupOutcome;
import io.murmur.schema.MurmurAttributes.SubscriptionChange;
import org.jspecify.annotations.Nullable;

/** Maps gathers, lookups and other events that concern the whole swarm to the registry's attribute values. */
public final class SwarmVocabulary {
    private SwarmVocabulary() {}

    public static GatherKind of(GatherQuery<?> query) {
        for (GatherKind kind : GatherKind.values()) {
            if (kind.value().equals(query.kind())) {
                return kind;
            }
        }
        return GatherKind.OTHER;
    }

    public static GatherOutcome of(Gathered.Outcome outcome) {
        return switch (outcome) {
            case WHOLE -> GatherOutcome.WHOLE;
            case PARTIAL -> GatherOutcome.PARTIAL;
            case CUT_OFF -> GatherOutcome.CUT_OFF;
            case THROTTLED -> GatherOutcome.THROTTLED;
            case TOO_LARGE -> GatherOutcome.TOO_LARGE;
        };
    }

    public static LookupOutcome of(LookupStatus status) {
        return switch (status.freshness()) {
            case CURRENT -> status.partial() ? LookupOutcome.PARTIAL : LookupOutcome.WHOLE;
            case STALE -> LookupOutcome.STALE;
            case UNKNOWN -> LookupOutcome.UNKNOWN;
        };
    }

    /** Returns the change to a subscription, or null for its first answer, which is a lookup. */
    public static @Nullable SubscriptionChange of(IndexEvent event) {
        return switch (event) {
            case IndexEvent.Answered e -> e.first() ? null : SubscriptionChange.UPDATED;
            case IndexEvent.Expired e -> e.evicted() ? SubscriptionChange.EVICTED : SubscriptionChange.EXPIRED;
            case IndexEvent.Refused _ -> SubscriptionChange.REFUSED;
        };
    }

    public static HierarchyChange of(TopEvent event) {
        return switch (event) {
            case TopEvent.GroupLost _ -> HierarchyChange.GROUP_LOST;
            case TopEvent.GroupResolved e ->
                e.forgotten() ? HierarchyChange.GROUP_FORGOTTEN : HierarchyChange.GROUP_RETURNED;
            case TopEvent.GenerationBegan _ -> HierarchyChange.GENERATION;
            case TopEvent.LevelDropped _ -> HierarchyChange.DISSOLUTION;
        };
    }
}
