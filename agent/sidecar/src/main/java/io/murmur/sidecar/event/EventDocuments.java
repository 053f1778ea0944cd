package io.murmur.sidecar.event;

import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.http.Documents;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the API says about events. */
public final class EventDocuments {
    private EventDocuments() {}

    /**
     * An event that an application sent.
     *
     * @param name what it is about
     * @param payload what was sent with it as text; absent if it is not UTF-8
     * @param payloadBase64 what was sent with it in Base64; present only if it is not UTF-8
     * @param zone the zone that it is for; absent if it is for agents anywhere
     * @param owner the id of the agent that sent it
     * @param version no other event of the owner has it
     * @param sentMillis when it was sent, in milliseconds since the Unix epoch
     * @param delayMillis how long it took to this agent
     */
    public record EventDocument(
            String name,
            @Nullable String payload,
            @Nullable String payloadBase64,
            @Nullable String zone,
            String owner,
            String version,
            long sentMillis,
            long delayMillis) {
        /** Describes an event that came in an entry. */
        public static EventDocument of(SwarmEvent event, Entry entry, long delayNanos) {
            byte[] payload = event.payload().toArray();
            String text = Documents.text(payload);
            String zone = event.audience().zone().label();
            return new EventDocument(
                    event.name(),
                    text,
                    text == null ? Documents.base64(payload) : null,
                    zone.isEmpty() ? null : zone,
                    Documents.hex(entry.owner()),
                    Version.text(entry.version()),
                    Version.millis(entry.version()),
                    delayNanos / 1_000_000);
        }

        /** Returns the payload for people. */
        public String content() {
            return payload == null ? "base64:" + payloadBase64 : payload;
        }
    }

    /**
     * The answers to a query.
     *
     * @param name what was asked
     * @param asked how many agents were to answer; absent if this agent does not know them all
     * @param answered how many have answered in time
     * @param answers in the order of the names
     */
    public record QueryDocument(String name, @Nullable Integer asked, int answered, List<ReplyDocument> answers) {}

    /**
     * The answer of one agent.
     *
     * @param agent its name; absent if it is in another group
     * @param id its id
     * @param answer what it said as text; absent if it is not UTF-8
     * @param answerBase64 what it said in Base64; present only if it is not UTF-8
     * @param afterMillis how long it took
     */
    public record ReplyDocument(
            @Nullable String agent,
            String id,
            @Nullable String answer,
            @Nullable String answerBase64,
            long afterMillis) {
        /** Returns the answer for people. */
        public String content() {
            return answer == null ? "base64:" + answerBase64 : answer;
        }
    }
}
