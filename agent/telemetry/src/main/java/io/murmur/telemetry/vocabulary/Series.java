package io.murmur.telemetry.vocabulary;

import io.murmur.hierarchical.tree.election.ElectionRejection;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Status;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.schema.MurmurAttributes.ContentFetchOutcome;
import io.murmur.schema.MurmurAttributes.CountOutcome;
import io.murmur.schema.MurmurAttributes.ElectionStep;
import io.murmur.schema.MurmurAttributes.ExchangeOutcome;
import io.murmur.schema.MurmurAttributes.FactAction;
import io.murmur.schema.MurmurAttributes.GatherKind;
import io.murmur.schema.MurmurAttributes.GatherOutcome;
import io.murmur.schema.MurmurAttributes.HierarchyChange;
import io.murmur.schema.MurmurAttributes.LeaderResignationReason;
import io.murmur.schema.MurmurAttributes.LookupOutcome;
import io.murmur.schema.MurmurAttributes.MessageFamily;
import io.murmur.schema.MurmurAttributes.NetworkIoDirection;
import io.murmur.schema.MurmurAttributes.QuestionState;
import io.murmur.schema.MurmurAttributes.StateMergeOutcome;
import io.murmur.schema.MurmurAttributes.SubscriptionChange;
import io.murmur.schema.MurmurAttributes.TraceContextOutcome;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.chain.DecisionEvent;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The precomputed attributes of every series. Each list is indexed by the ordinal of the enum that it names. */
public final class Series {
    public static final List<Attributes> PLAIN = List.of(Attributes.empty());

    /** By {@link Event.Agreement}. */
    public static final List<Attributes> AGREEMENTS = each(
            MurmurAttributes.EXCHANGE_AGREEMENT,
            Event.Agreement.values(),
            agreement -> Vocabulary.of(agreement).value());

    /** By {@link Event.Agreement}, then unanswered. */
    public static final List<Attributes> EXCHANGES = concat(
            each(
                    MurmurAttributes.EXCHANGE_OUTCOME,
                    Event.Agreement.values(),
                    agreement -> Vocabulary.outcome(agreement).value()),
            List.of(Attributes.of(MurmurAttributes.EXCHANGE_OUTCOME, ExchangeOutcome.UNANSWERED.value())));

    /** Applied, then by {@link Event.IgnoreReason}. */
    public static final List<Attributes> MERGES = concat(
            List.of(Attributes.of(MurmurAttributes.STATE_MERGE_OUTCOME, StateMergeOutcome.APPLIED.value())),
            each(
                    MurmurAttributes.STATE_MERGE_OUTCOME,
                    Event.IgnoreReason.values(),
                    reason -> Vocabulary.of(reason).value()));

    /** By {@link Event.ProbeOutcome}. */
    public static final List<Attributes> PROBES = each(
            MurmurAttributes.PROBE_OUTCOME,
            Event.ProbeOutcome.values(),
            outcome -> Vocabulary.of(outcome).value());

    /** By {@link Status}. */
    public static final List<Attributes> MEMBERS = each(
            MurmurAttributes.MEMBER_STATE,
            Status.values(),
            status -> Vocabulary.of(status).value());

    /** By {@link Lifecycle}. */
    public static final List<Attributes> TRANSITIONS = each(
            MurmurAttributes.AGENT_STATE,
            Lifecycle.values(),
            lifecycle -> Vocabulary.of(lifecycle).value());

    /** By {@link AgentTrouble}. */
    public static final List<Attributes> TROUBLES =
            each(MurmurAttributes.AGENT_TROUBLE, AgentTrouble.values(), AgentTrouble::value);

    /** Fetched, then missing. */
    public static final List<Attributes> FETCHES =
            each(MurmurAttributes.CONTENT_FETCH_OUTCOME, ContentFetchOutcome.values(), ContentFetchOutcome::value);

    /** Sent, then received. */
    public static final List<Attributes> DIRECTIONS = List.of(
            Attributes.of(MurmurAttributes.NETWORK_IO_DIRECTION, NetworkIoDirection.TRANSMIT.value()),
            Attributes.of(MurmurAttributes.NETWORK_IO_DIRECTION, NetworkIoDirection.RECEIVE.value()));

    /** Sent, unsent by {@link Loss}, received, dropped by {@link Loss}. */
    public static final List<Attributes> DATAGRAMS = DIRECTIONS.stream()
            .flatMap(direction -> Stream.concat(
                    Stream.of(direction),
                    errors(Loss.values()).stream()
                            .map(error -> direction.toBuilder().putAll(error).build())))
            .toList();

    /** By {@link ElectionStep}. */
    public static final List<Attributes> STEPS =
            each(MurmurAttributes.ELECTION_STEP, ElectionStep.values(), ElectionStep::value);

    /** By {@link Event.ClockChange}. */
    public static final List<Attributes> CLOCK_CHANGES = each(
            MurmurAttributes.CLOCK_CHANGE,
            Event.ClockChange.values(),
            change -> Vocabulary.of(change).value());

    /** By {@link LeaderResignationReason}. */
    public static final List<Attributes> RESIGNATIONS = each(
            MurmurAttributes.LEADER_RESIGNATION_REASON,
            LeaderResignationReason.values(),
            LeaderResignationReason::value);

    /** By {@link HierarchyChange}. */
    public static final List<Attributes> CHANGES =
            each(MurmurAttributes.HIERARCHY_CHANGE, HierarchyChange.values(), HierarchyChange::value);

    /** By {@link CountOutcome}. */
    public static final List<Attributes> COUNTS =
            each(MurmurAttributes.COUNT_OUTCOME, CountOutcome.values(), CountOutcome::value);

    /** By {@link GatherKind}. */
    public static final List<Attributes> GATHER_KINDS =
            each(MurmurAttributes.GATHER_KIND, GatherKind.values(), GatherKind::value);

    /** By {@link GatherOutcome}. */
    public static final List<Attributes> GATHERS =
            each(MurmurAttributes.GATHER_OUTCOME, GatherOutcome.values(), GatherOutcome::value);

    /** By {@link LookupOutcome}. */
    public static final List<Attributes> LOOKUPS =
            each(MurmurAttributes.LOOKUP_OUTCOME, LookupOutcome.values(), LookupOutcome::value);

    /** By {@link SubscriptionChange}. */
    public static final List<Attributes> SUBSCRIPTIONS =
            each(MurmurAttributes.SUBSCRIPTION_CHANGE, SubscriptionChange.values(), SubscriptionChange::value);

    /** By {@link FactAction}. */
    public static final List<Attributes> FACTS =
            each(MurmurAttributes.FACT_ACTION, FactAction.values(), FactAction::value);

    /** Election rejections by {@link ElectionRejection}, tree rejections by {@link TreeEvent.Reason}, then multicast. */
    public static final List<Attributes> REFUSALS = concat(
            concat(
                    of(MessageFamily.ELECTION, errors(ElectionRejection.values())),
                    of(MessageFamily.TREE, errors(TreeEvent.Reason.values()))),
            of(MessageFamily.MULTICAST, errors(new Enum<?>[] {TreeEvent.Reason.MALFORMED})));

    /** By group level. */
    public static final List<Attributes> LEVELS = IntStream.rangeClosed(0, Descriptor.LEVEL_MAX)
            .mapToObj(level -> Attributes.of(MurmurAttributes.GROUP_LEVEL, (long) level))
            .toList();

    /** By {@link QuestionState}. */
    public static final List<Attributes> QUESTIONS =
            each(MurmurAttributes.QUESTION_STATE, QuestionState.values(), QuestionState::value);

    /** By {@link QuestionOutcome}. */
    public static final List<Attributes> RESULTS = each(
            MurmurAttributes.QUESTION_OUTCOME,
            QuestionOutcome.values(),
            outcome -> TreeVocabulary.of(outcome).value());

    /** By {@link DecisionEvent.Countersigned.Step}. */
    public static final List<Attributes> COUNTERSIGNATURES = each(
            MurmurAttributes.COUNTERSIGNATURE_STEP,
            DecisionEvent.Countersigned.Step.values(),
            step -> step.name().toLowerCase(Locale.ROOT));

    /** By {@link DecisionEvent.Reason}. */
    public static final List<Attributes> DECISION_REFUSALS = errors(DecisionEvent.Reason.values());

    /** By {@link TraceContextOutcome}. */
    public static final List<Attributes> CONTEXTS =
            each(MurmurAttributes.TRACE_CONTEXT_OUTCOME, TraceContextOutcome.values(), TraceContextOutcome::value);

    private Series() {}

    private static List<Attributes> of(MessageFamily family, List<Attributes> errors) {
        return errors.stream()
                .map(error -> error.toBuilder()
                        .put(MurmurAttributes.MESSAGE_FAMILY, family.value())
                        .build())
                .toList();
    }

    /** Returns one {@code error.type} series for each reason, in order. */
    public static List<Attributes> errors(Enum<?>[] reasons) {
        return each(MurmurAttributes.ERROR_TYPE, reasons, Vocabulary::error);
    }

    public static List<Attributes> concat(List<Attributes> first, List<Attributes> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static <T> List<Attributes> each(AttributeKey<String> key, T[] constants, Function<T, String> value) {
        return Stream.of(constants)
                .map(constant -> Attributes.of(key, value.apply(constant)))
                .toList();
    }
}
