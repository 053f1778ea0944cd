package io.murmur.telemetry.vocabulary;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.AgentState;
import io.murmur.schema.MurmurAttributes.ChangeType;
import io.murmur.schema.MurmurAttributes.MemberState;
import io.murmur.schema.MurmurAttributes.TwinState;
import io.murmur.schema.MurmurEvents;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.logs.LogRecordBuilder;
import io.opentelemetry.api.logs.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A change in an agent's state or in its view of the swarm. It is always emitted as a log event if the registry defines
 * one, and recorded as a span if it is sampled.
 *
 * @param event creates the log event with its required attributes; null if the registry defines none
 * @param attributes the attributes of both the log event and the span
 */
public record Change(ChangeType type, @Nullable Emitter event, Attributes attributes) {
    /** Creates a log record builder. */
    public interface Emitter {
        LogRecordBuilder builder(Logger logger);
    }

    /** Creates the builder of a log record that has one required attribute. */
    private interface ValueEmitter<T> {
        LogRecordBuilder builder(Logger logger, T value);
    }

    /** Returns the change that a kernel event represents, or null if the event is an operation. */
    public static @Nullable Change of(Event event) {
        return switch (event) {
            case Event.ExchangeCompleted _,
                    Event.DigestHandled _,
                    Event.EntryApplied _,
                    Event.EntryIgnored _,
                    Event.RoundStarted _,
                    Event.RepairStarted _,
                    Event.ExchangesTimedOut _,
                    Event.ProbeCompleted _,
                    Event.Throttled _,
                    Event.EntryWritten _,
                    Event.EntryExpired _,
                    Event.EntryRevived _,
                    Event.WriteRejected _,
                    Event.DatagramRejected _,
                    Event.ContentFetched _,
                    Event.ContentMissing _ -> null;
            case Event.MemberChanged e -> member(e);
            case Event.MemberForgotten e -> forgotten(e);
            case Event.Refuted e ->
                withValue(
                        ChangeType.REFUTATION,
                        MurmurEvents::agentRefutation,
                        MurmurAttributes.AGENT_INCARNATION,
                        Member.plain(e.incarnation()));
            case Event.DuplicateDetected _ -> twin(TwinState.NOTICED);
            case Event.DuplicateGone _ -> twin(TwinState.GONE);
            case Event.AwarenessChanged e ->
                withValue(
                        ChangeType.AWARENESS,
                        MurmurEvents::agentAwarenessChange,
                        MurmurAttributes.AGENT_AWARENESS_SCORE,
                        (long) e.awareness());
            case Event.ClockChanged e ->
                new Change(
                        ChangeType.CLOCK,
                        null,
                        Attributes.of(
                                MurmurAttributes.CLOCK_CHANGE,
                                Vocabulary.of(e.change()).value()));
            case Event.LifecycleChanged e -> lifecycle(e.lifecycle());
            case Event.TombstonesCollected e ->
                new Change(ChangeType.COLLECTION, null, Attributes.of(MurmurAttributes.STATE_TOMBSTONE_COUNT, (long)
                        e.count()));
            case Event.Extended e -> TreeChange.of(e);
        };
    }

    private static Change lifecycle(Lifecycle lifecycle) {
        AgentState state = Vocabulary.of(lifecycle);
        return new Change(
                ChangeType.LIFECYCLE,
                logger -> MurmurEvents.agentStateChange(logger, state),
                Attributes.of(MurmurAttributes.AGENT_STATE, state.value()));
    }

    private static Change twin(TwinState state) {
        return new Change(
                ChangeType.IDENTITY,
                logger -> MurmurEvents.agentTwin(logger, state),
                Attributes.of(MurmurAttributes.TWIN_STATE, state.value()));
    }

    private static Change member(Event.MemberChanged change) {
        String peer = Vocabulary.id(change.member().id());
        MemberState state = Vocabulary.of(change.member().status());
        Status before = change.before();
        AttributesBuilder attributes = Attributes.builder()
                .put(MurmurAttributes.PEER_ID, peer)
                .put(MurmurAttributes.PEER_NAME, change.member().name())
                .put(MurmurAttributes.MEMBER_STATE, state.value());
        if (before != null) {
            attributes.put(
                    MurmurAttributes.MEMBER_PREVIOUS_STATE,
                    Vocabulary.before(before).value());
        }
        return new Change(
                ChangeType.MEMBER, logger -> MurmurEvents.memberStateChange(logger, state, peer), attributes.build());
    }

    private static Change forgotten(Event.MemberForgotten member) {
        String peer = Vocabulary.id(member.id());
        AttributesBuilder attributes = Attributes.builder().put(MurmurAttributes.PEER_ID, peer);
        if (!member.name().isEmpty()) {
            attributes.put(MurmurAttributes.PEER_NAME, member.name());
        }
        return new Change(ChangeType.REMOVAL, logger -> MurmurEvents.memberRemoval(logger, peer), attributes.build());
    }

    private static <T> Change withValue(ChangeType type, ValueEmitter<T> event, AttributeKey<T> key, T value) {
        return new Change(type, logger -> event.builder(logger, value), Attributes.of(key, value));
    }
}
