package io.murmur.sidecar.feature.event;

import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Encodings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of the event and query API. */
public final class EventDocuments {
    private EventDocuments() {}

    /**
     * An application event.
     *
     * @param name the event's name
     * @param payload the payload as text; absent if it is not UTF-8
     * @param payloadBase64 the payload in Base64; present only if it is not UTF-8
     * @param zone the target zone; absent if the event is for all zones
     * @param owner the id of the agent that sent it
     * @param version unique among the owner's events
     * @param sentMillis when it was sent, in milliseconds since the Unix epoch
     * @param delayMillis how long it took to reach this agent
     * @param traceparent the W3C trace context of the span that delivered it; absent if it is not traced
     */
    public record EventDocument(
            String name,
            @Nullable String payload,
            @Nullable String payloadBase64,
            @Nullable String zone,
            String owner,
            String version,
            long sentMillis,
            long delayMillis,
            @Nullable String traceparent) {
        /** Describes an event and the entry that carried it. */
        public static EventDocument of(SwarmEvent event, Entry entry, long delayNanos, @Nullable String traceparent) {
            byte[] payload = event.payload().toArray();
            String text = Encodings.utf8OrNull(payload);
            String zone = event.audience().zone().label();
            return new EventDocument(
                    event.name(),
                    text,
                    text == null ? Encodings.base64(payload) : null,
                    zone.isEmpty() ? null : zone,
                    Encodings.hex(entry.owner()),
                    Version.text(entry.version()),
                    Version.millis(entry.version()),
                    delayNanos / 1_000_000,
                    traceparent);
        }

        /** Returns the payload in human-readable form. */
        public String content() {
            return payload == null ? "base64:" + payloadBase64 : payload;
        }
    }

    /**
     * A query for a program to answer.
     *
     * @param id identifies it in {@code POST /v1/query-responses/ID}, at the same agent
     * @param name the query's name
     * @param payload the payload as text; absent if it is not UTF-8
     * @param payloadBase64 the payload in Base64; present only if it is not UTF-8
     * @param owner the id of the agent that asked
     * @param timeoutMillis for how long this agent accepts the response
     * @param traceparent the W3C trace context of the span that delivered it; absent if it is not traced
     */
    public record IncomingQueryDocument(
            String id,
            String name,
            @Nullable String payload,
            @Nullable String payloadBase64,
            String owner,
            long timeoutMillis,
            @Nullable String traceparent) {
        static IncomingQueryDocument of(
                String id, SwarmEvent query, long owner, long timeoutMillis, @Nullable String traceparent) {
            byte[] payload = query.payload().toArray();
            String text = Encodings.utf8OrNull(payload);
            return new IncomingQueryDocument(
                    id,
                    query.name(),
                    text,
                    text == null ? Encodings.base64(payload) : null,
                    Encodings.hex(owner),
                    timeoutMillis,
                    traceparent);
        }
    }

    /**
     * The responses to a query.
     *
     * @param name the query's name
     * @param asked the number of agents expected to respond; absent if the count is partial, or a tree was sampled
     * @param answered the number of agents that responded in time
     * @param answers the responses, sorted by agent name
     * @param matching the number of live agents that the query is for, within the coverage
     * @param oneIn one in this many of them was asked to respond; 1 unless they are more than 1,000
     * @param coverage whom the count of agents covers
     */
    public record QueryDocument(
            String name,
            @Nullable Integer asked,
            int answered,
            List<ReplyDocument> answers,
            int matching,
            int oneIn,
            @Nullable CoverageDocument coverage) {}

    /**
     * One agent's response to a query.
     *
     * @param agent the old name of {@code agentName}
     * @param id the old name of {@code agentId}
     * @param agentId the agent's id
     * @param agentName the agent's name; absent if its group did not respond to the request for names
     * @param answer the response as text; absent if it is not UTF-8
     * @param answerBase64 the response in Base64; present only if it is not UTF-8
     * @param afterMillis how long the response took
     */
    public record ReplyDocument(
            @Nullable String agent,
            String id,
            String agentId,
            @Nullable String agentName,
            @Nullable String answer,
            @Nullable String answerBase64,
            long afterMillis) {
        /** Returns the response in human-readable form. */
        public String content() {
            return answer == null ? "base64:" + answerBase64 : answer;
        }
    }
}
