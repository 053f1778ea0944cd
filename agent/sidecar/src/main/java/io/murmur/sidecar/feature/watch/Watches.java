package io.murmur.sidecar.feature.watch;

import static io.murmur.sidecar.api.http.Parameter.INTERNAL;
import static io.murmur.sidecar.api.http.Parameter.LAST_EVENT_ID;
import static io.murmur.sidecar.api.http.Parameter.OF;
import static io.murmur.sidecar.api.http.Parameter.PREFIX;
import static io.murmur.sidecar.api.http.Parameter.SCOPE;
import static io.murmur.sidecar.api.http.Parameter.SINCE;
import static io.murmur.sidecar.api.http.Parameter.WRITERS;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.api.http.Route.Event;
import io.murmur.sidecar.feature.kv.KeyPrefixes;
import io.murmur.sidecar.feature.kv.RequestKeys;
import io.murmur.sidecar.feature.watch.Watch.Filter;
import io.murmur.sidecar.feature.watch.WatchDocuments.ChangeDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles requests to watch changes. */
public final class Watches implements Feature {
    private final Node node;
    private final Feed feed;
    private final RequestKeys keys;
    private final long heartbeatNanos;

    public Watches(Node node, Feed feed, RequestKeys keys) {
        this.node = node;
        this.feed = feed;
        this.keys = keys;
        this.heartbeatNanos = node.config().api().heartbeat().nanos();
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.get("/v1/watch", this::watch)
                .readsStateIf(request -> !"members".equals(request.sent(OF)))
                .summary("Watches changes to entries and members, as server-sent events.")
                .parameters(SCOPE, WRITERS, PREFIX, OF, INTERNAL, SINCE, LAST_EVENT_ID)
                .responds(
                        new Event("ready", "The watch has started.", null),
                        new Event("change", "An entry or a member has changed.", ChangeDocument.class),
                        new Event("reset", "Changes were missed: read the current state again.", ResetDocument.class))
                .problems(WATCHERS, NOT_FOUND));
    }

    private ApiResponse watch(ApiRequest request) throws ApiException {
        Filter filter = filter(request);
        return stream(request, "change", filter.interest(), filter);
    }

    /** Returns a response that streams the selected changes as events called {@code name}. */
    public ApiResponse stream(ApiRequest request, String name, Interest interest, Watch.Selection selection) {
        String last = request.header(Parameter.LAST_EVENT_ID.name());
        String since = last == null ? request.text(Parameter.SINCE) : last;
        return ApiResponse.stream(channel -> {
            Watch watch = new Watch(new EventStream(channel), feed, name, interest, selection);
            watch.start(since, heartbeatNanos);
            return watch;
        });
    }

    /**
     * Returns a response that streams a value derived from the node's view: first its current state, then every change.
     *
     * @param source is called on the event loop after each change of interest, so it must be quick
     */
    public ApiResponse latest(String name, Interest interest, Supplier<LatestValueStream.@Nullable Snapshot> source) {
        Feed.Cursor cursor = new Feed.Cursor(interest);
        return LatestValueStream.response(
                name,
                heartbeatNanos,
                wake -> feed.open(cursor, feed.position(), wake),
                _ -> feed.close(cursor),
                source);
    }

    private Filter filter(ApiRequest request) throws ApiException {
        KeyPrefixes prefixes = keys.prefixes(request);
        Scope scope = request.scope();
        long self = node.self().id();
        Supplier<ExpiryIndex> ends = () -> node.view().ends();
        boolean internal = request.choice(Parameter.INTERNAL).equals("show");
        return switch (request.choice(Parameter.OF)) {
            case "members" -> new Filter(null, true, prefixes, internal, self, ends);
            case "all" -> new Filter(scope, true, prefixes, internal, self, ends);
            default -> new Filter(scope, false, prefixes, internal, self, ends);
        };
    }
}
