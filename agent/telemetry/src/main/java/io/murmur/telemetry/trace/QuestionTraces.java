package io.murmur.telemetry.trace;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.proof.Question;
import io.opentelemetry.api.trace.SpanContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the span in which an agent wrote or received a question, so that the votes and the result join that trace.
 * Unsampled questions are not tracked. Not thread-safe.
 */
final class QuestionTraces {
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

    /** Remembers the span in which an agent wrote or applied an entry, if that asks a question or opens a census. */
    void recorded(long agent, long nowNanos, Entry entry, SpanContext span) {
        if (!OwnedKey.isOwned(entry.keyBytes())) {
            return;
        }
        Bytes text = Bytes.of(entry.value());
        Hash id = Question.read(text) == null ? Censuses.idOf(entry) : Question.id(entry.keyBytes(), text, hasher);
        if (id != null) {
            spans.putIfAbsent(
                    new Key(agent, id), new QuestionSpan(span, nowNanos)); // a census's result is a new version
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
