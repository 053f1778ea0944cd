package io.murmur.sidecar.feature.event;

import static io.murmur.sidecar.api.http.Parameter.LAST_EVENT_ID;
import static io.murmur.sidecar.api.http.Parameter.SINCE;
import static io.murmur.sidecar.api.http.ProblemKind.EVENTS;
import static io.murmur.sidecar.api.http.ProblemKind.UNCOUNTED;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes.StreamKind;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.api.http.Route.Event;
import io.murmur.sidecar.feature.event.EventDocuments.EventDocument;
import io.murmur.sidecar.feature.event.EventDocuments.QueryDocument;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.service.TagMatcher;
import io.murmur.sidecar.feature.service.TagRoutes;
import io.murmur.sidecar.feature.swarm.Counts;
import io.murmur.sidecar.feature.watch.Feed;
import io.murmur.sidecar.feature.watch.Interest;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import io.murmur.sidecar.feature.watch.Watches;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.FeatureSignals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The API routes for events and queries.
 *
 * @param inbox selects the events that are addressed to this agent
 */
public record EventRoutes(EventRequests events, QueryRequests queries, EventInbox inbox, Watches watches)
        implements Feature {
    private static final Parameter NAME = Parameter.query("name", "Selects the events with this name.");

    public static EventRoutes of(
            Node node, Entries entries, Counts counts, Watches watches, TagMatcher tags, FeatureSignals signals) {
        EventRequests events = new EventRequests(node, entries);
        return new EventRoutes(
                events, new QueryRequests(node, events, counts, tags, signals), tags.inbox(node), watches);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.post("/v1/events/{name}", events::send)
                        .summary("Sends an event to the running agents. The body is the payload, up to 512 bytes.")
                        .parameters(TagRoutes.ZONE, TagRoutes.WHERE)
                        .binaryRequestBody()
                        .responds(EventDocument.class)
                        .writesEntries()
                        .problems(EVENTS),
                Route.post("/v1/queries/{name}", queries::query)
                        .readsStateIf(request -> request.sent(TagRoutes.WHERE) != null)
                        .summary(
                                "Queries the running agents and collects their responses. The body is the payload, up to"
                                        + " 512 bytes.")
                        .parameters(TagRoutes.ZONE, TagRoutes.WHERE, QueryRequests.WITHIN)
                        .binaryRequestBody()
                        .responds(QueryDocument.class)
                        .writesEntries()
                        .problems(EVENTS, UNCOUNTED),
                Route.get("/v1/events", this::watch)
                        .readsState()
                        .summary("Watches the events addressed to this agent, as server-sent events.")
                        .parameters(NAME, SINCE, LAST_EVENT_ID)
                        .responds(
                                new Event("ready", "The watch has started.", null),
                                new Event("event", "An event has arrived.", EventDocument.class),
                                new Event(
                                        "reset",
                                        "The requested position is no longer retained, so events may have been missed.",
                                        ResetDocument.class))
                        .problems(WATCHERS));
    }

    private ApiResponse watch(ApiRequest request) {
        String name = request.text(NAME);
        return watches.stream(request, "event", Interest.EVENTS, change -> document(change, name));
    }

    private @Nullable EventDocument document(Feed.Change change, @Nullable String name) {
        Entry entry = change.entry();
        SwarmEvent event = entry == null || change.expired() ? null : inbox.read(entry);
        return entry == null || event == null || event.query() != null || (name != null && !name.equals(event.name()))
                ? null
                : EventDocument.of(
                        event, entry, change.delayNanos(), change.signals().delivered(StreamKind.EVENT));
    }
}
