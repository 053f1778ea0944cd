package io.murmur.telemetry.trace;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.proof.Question;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the span in which an agent wrote or received a question, so that the votes and the result join that trace.
 * Unsampled questions are not tracked. Not thread-safe.
 */
public final class QuestionTraces {
    /** The capacity. Beyond it, the oldest question is evicted. */
    private static final int MAX = 1_000;

    private final Hasher hasher = new Hasher();
    private final Map<Key, QuestionSpan> spans = new LinkedHashMap<>();

    private record Key(long agent, Hash question) {}

    /**
     * The span in which an agent first saw a question.
     *
     * @param nanos its time, in nanoseconds since the Unix epoch
     */
    record QuestionSpan(SpanContext span, long nanos) {}

    /** Remembers the span if the event wrote or applied a question. */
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
            spans.put(key, new QuestionSpan(Span.fromContext(span).getSpanContext(), nowNanos));
            if (spans.size() > MAX) {
                spans.remove(spans.keySet().iterator().next());
            }
        }
    }

    /** Returns a question's span, or null if it is not tracked. */
    @Nullable
    QuestionSpan find(long agent, Hash question) {
        return spans.get(new Key(agent, question));
    }

    /** Removes and returns the span of a closed question, or null if it is not tracked. */
    @Nullable
    QuestionSpan close(long agent, Hash question) {
        return spans.remove(new Key(agent, question));
    }
}
