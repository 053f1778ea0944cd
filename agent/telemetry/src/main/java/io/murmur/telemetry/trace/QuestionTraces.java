package io.murmur.telemetry.trace;

import io.murmur.hierarchical.voting.proof.Question;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.wire.Bytes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the spans in which agents asked questions or learnt of them, so that votes and results are in the same trace. A
 * question whose entry became no span is not remembered. Belongs to one thread.
 */
public final class QuestionTraces {
    /** The most questions that are remembered. If there are more, the oldest one is forgotten. */
    private static final int MAX = 1_000;

    private final Hasher hasher = new Hasher();
    private final Map<Key, Learnt> learnt = new LinkedHashMap<>();

    private record Key(long agent, Hash question) {}

    /**
     * How an agent learnt of a question.
     *
     * @param nanos when, in nanoseconds since the Unix epoch
     */
    record Learnt(SpanContext span, long nanos) {}

    /** Takes an event that became a span. */
    public void recorded(long agent, long nowNanos, Event event, Context span) {
        Entry entry = switch (event) {
            case Event.EntryApplied e -> e.entry();
            case Event.EntryWritten e -> e.entry();
            default -> null;
        };
        if (entry == null || !OwnedKey.isOwned(entry.keyBytes())) {
            return;
        }
        Bytes text = Bytes.of(entry.value());
        if (Question.read(text) != null) {
            Key key = new Key(agent, Question.id(entry.keyBytes(), text, hasher));
            learnt.put(key, new Learnt(Span.fromContext(span).getSpanContext(), nowNanos));
            if (learnt.size() > MAX) {
                learnt.remove(learnt.keySet().iterator().next());
            }
        }
    }

    /** Returns how an agent learnt of a question; null if that is not remembered. */
    @Nullable
    Learnt find(long agent, Hash question) {
        return learnt.get(new Key(agent, question));
    }

    /** Returns the same, and forgets the question, which is closed. */
    @Nullable
    Learnt close(long agent, Hash question) {
        return learnt.remove(new Key(agent, question));
    }
}
