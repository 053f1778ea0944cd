package io.murmur.telemetry.vocabulary;

import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.values.OwnersGone;
import io.murmur.hierarchical.tree.bridge.FlatAgentsEvent;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refused;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.ChangeType;
import io.murmur.schema.MurmurAttributes.FactAction;
import io.murmur.schema.MurmurAttributes.LegacyKind;
import io.murmur.schema.MurmurAttributes.LegacyState;
import io.murmur.schema.MurmurAttributes.SubscriptionChange;
import io.murmur.schema.MurmurEvents;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Maps refusals, handovers and the events of the top, the index, facts and legacy agents to a {@link Change}. Those that every agent of a swarm
 * observes have no log event, because a large swarm would emit a million at once.
 */
final class SwarmChange {
    private SwarmChange() {}

    /** Returns null for gathers and lookups, which are operations, and for events of other extensions. */
    static @Nullable Change of(Event.Extended event) {
        return switch (event) {
            case Refused e -> refusal(e);
            case TopEvent e -> top(e);
            case IndexEvent e -> subscription(e);
            case FlatAgentsEvent e -> legacy(e);
            case FactEvent.Dropped e -> facts(FactAction.DROPPED, e.entries());
            case FactEvent.Rewritten e -> facts(FactAction.REWRITTEN, e.entries());
            case OwnersGone e ->
                new Change(ChangeType.OWNERS, null, Attributes.of(MurmurAttributes.OWNER_COUNT, (long) e.owners()));
            case HandedOver e ->
                new Change(ChangeType.HANDOVER, null, Attributes.of(MurmurAttributes.HANDOVER_UNCONFIRMED_COUNT, (long)
                        e.atRisk().size()));
            default -> null;
        };
    }

    /** Continues {@link TreeChange#discriminator}. */
    static long discriminator(Event.Extended event) {
        return switch (event) {
            case GatherEvent.Completed<?> e -> ((e.number() * 31 + e.result().durationNanos()) << 8) + 32;
            case TopEvent.GroupLost e -> e.group().group() + 33;
            case TopEvent.GroupResolved e -> e.group() + 34;
            case TopEvent.GenerationBegan _ -> 35;
            case TopEvent.LevelDropped e -> e.unit() + 36;
            case IndexEvent.Answered e -> ((long) e.service().hashCode() << 8) + 37;
            case IndexEvent.Expired e -> ((long) e.service().hashCode() << 8) + 38;
            case IndexEvent.Refused e -> e.subscriber() + 39;
            case FlatAgentsEvent e -> (e.present() ? 1L << 8 : 0) + 40;
            case FactEvent.Dropped _ -> 41;
            case FactEvent.Rewritten _ -> 42;
            case OwnersGone e -> e.id() + 43;
            case Refused e -> ((e.member() * 31 + e.reason().name().hashCode()) << 8) + 44;
            case HandedOver _ -> 45;
            default -> 0;
        };
    }

    private static Change refusal(Refused refused) {
        AttributesBuilder attributes =
                Attributes.builder().put(MurmurAttributes.ERROR_TYPE, Vocabulary.error(refused.reason()));
        if (refused.member() != Refused.UNKNOWN) {
            attributes.put(MurmurAttributes.PEER_ID, Vocabulary.id(refused.member()));
        }
        return new Change(ChangeType.REFUSAL, null, attributes.build());
    }

    private static Change top(TopEvent event) {
        return switch (event) {
            case TopEvent.GroupLost e ->
                ofGroup(ChangeType.GROUP_LOST, e.group().group());
            case TopEvent.GroupResolved e ->
                ofGroup(e.forgotten() ? ChangeType.GROUP_FORGOTTEN : ChangeType.GROUP_RETURNED, e.group());
            case TopEvent.GenerationBegan e -> generation(e);
            case TopEvent.LevelDropped e ->
                TreeChange.of(ChangeType.DISSOLUTION, MurmurEvents::groupDissolution, e.level(), e.unit());
        };
    }

    private static Change ofGroup(ChangeType type, long group) {
        return new Change(type, null, Attributes.of(MurmurAttributes.GROUP_ID, Vocabulary.id(group)));
    }

    private static Change generation(TopEvent.GenerationBegan began) {
        long group = began.term().group();
        long generation = began.term().generation();
        return new Change(
                ChangeType.GENERATION,
                logger -> MurmurEvents.leaderGeneration(logger, Vocabulary.id(group), began.level(), generation),
                TreeChange.group(began.level(), group)
                        .put(MurmurAttributes.SWARM_GENERATION, generation)
                        .build());
    }

    private static @Nullable Change subscription(IndexEvent event) {
        SubscriptionChange change = SwarmVocabulary.of(event);
        if (change == null) {
            return null;
        }
        AttributesBuilder attributes = Attributes.builder().put(MurmurAttributes.SUBSCRIPTION_CHANGE, change.value());
        switch (event) {
            case IndexEvent.Answered e -> attributes.put(MurmurAttributes.SERVICE_LABEL, e.service());
            case IndexEvent.Expired e -> attributes.put(MurmurAttributes.SERVICE_LABEL, e.service());
            case IndexEvent.Refused e -> attributes.put(MurmurAttributes.PEER_ID, Vocabulary.id(e.subscriber()));
        }
        return new Change(ChangeType.SUBSCRIPTION, null, attributes.build());
    }

    private static Change legacy(FlatAgentsEvent event) {
        LegacyState state = event.present() ? LegacyState.PRESENT : LegacyState.GONE;
        String kind = LegacyKind.FLAT.value();
        return new Change(
                ChangeType.LEGACY,
                null,
                Attributes.of(MurmurAttributes.LEGACY_KIND, kind, MurmurAttributes.LEGACY_STATE, state.value()));
    }

    private static Change facts(FactAction action, long entries) {
        return new Change(
                ChangeType.FACTS,
                null,
                Attributes.of(MurmurAttributes.FACT_ACTION, action.value(), MurmurAttributes.FACT_COUNT, entries));
    }
}
