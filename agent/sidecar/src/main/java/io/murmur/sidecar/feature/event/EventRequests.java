package io.murmur.sidecar.feature.event;

import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.EventRing;
import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.event.EventDocuments.EventDocument;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.service.OwnLifetime;
import io.murmur.sidecar.feature.service.TagRoutes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Publishes events and queries from this agent, subject to the rate limit of its {@link EventRing}. */
final class EventRequests {
    private final Node node;
    private final Entries entries;
    private final long cooldownMillis;

    /** When each slot of the ring was last written, by the monotonic clock. */
    private final Map<Bytes, Long> sentNanos = new HashMap<>();

    private final long startNanos;

    EventRequests(Node node, Entries entries) {
        this.node = node;
        this.entries = entries;
        this.startNanos = node.nowNanos();
        this.cooldownMillis =
                EventRing.HOLD_INTERVALS * node.config().gossip().interval().nanos() / 1_000_000;
    }

    /** Handles {@code POST /v1/events/NAME}. */
    ApiResponse send(ApiRequest request) throws ApiException {
        SwarmEvent event = event(request, TagRoutes.audience(request), null);
        Entry sent = send(event);
        return ApiResponse.ok(EventDocument.of(event, sent, 0, null)).wrote(sent);
    }

    /** Publishes a query, and returns its entry. */
    Entry send(ApiRequest request, Audience audience, QueryHeader inquiry) throws ApiException {
        return send(event(request, audience, inquiry));
    }

    static String name(ApiRequest request) throws ApiException {
        String name = request.keyText();
        if (!SwarmEvent.isName(name)) {
            throw ApiException.badRequest(
                    "the name must have 1 to " + SwarmEvent.NAME_BYTES_MAX + " bytes and no control characters");
        }
        return name;
    }

    private static SwarmEvent event(ApiRequest request, Audience audience, @Nullable QueryHeader inquiry)
            throws ApiException {
        String name = name(request);
        if (request.body().length > SwarmEvent.PAYLOAD_BYTES_MAX) {
            throw new ApiException(
                    ProblemKind.VALUE_SIZE,
                    "up to " + SwarmEvent.PAYLOAD_BYTES_MAX
                            + " bytes; store a larger payload in an entry and send its key");
        }
        return new SwarmEvent(name, Bytes.of(request.body()), audience, inquiry);
    }

    /** Synchronised so that each event gets its own slot. */
    private synchronized Entry send(SwarmEvent event) throws ApiException {
        long nowMillis = node.wallMillis(node.nowNanos());
        EventRing.Slot turn =
                EventRing.next(node.view().state(), node.writer(), nowMillis, cooldownMillis, new Hasher());
        // versions run ahead of a slow or rewound wall clock, which must not extend the cooldown
        long elapsedMillis = (node.nowNanos() - sentNanos.getOrDefault(turn.key(), startNanos)) / 1_000_000;
        long waitMillis = Math.min(turn.waitMillis(), cooldownMillis - elapsedMillis);
        if (waitMillis > 0) {
            throw new ApiException(
                    ProblemKind.EVENTS,
                    "its last " + EventRing.SLOTS + " events are still spreading; retry in " + waitMillis + " ms");
        }
        Lifetime lifetime = OwnLifetime.ofEvent(node.config());
        Entry sent = entries.put(turn.key().toArray(), event.encode(), Scope.SWARM, lifetime, Condition.NONE);
        sentNanos.put(turn.key(), node.nowNanos());
        return sent;
    }
}
