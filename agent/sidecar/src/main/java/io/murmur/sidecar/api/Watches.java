package io.murmur.sidecar.api;

import io.murmur.protocol.ending.KeyEnds;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.Watch.Wanted;
import io.murmur.sidecar.node.Node;
import java.util.function.Supplier;

/** Answers requests to watch changes. */
final class Watches {
    private final Node node;
    private final Feed feed;
    private final Trees trees;
    private final RequestKeys keys;
    private final long heartbeatNanos;

    Watches(Node node, Feed feed, Trees trees, RequestKeys keys) {
        this.node = node;
        this.feed = feed;
        this.trees = trees;
        this.keys = keys;
        this.heartbeatNanos = node.config().api().heartbeat().nanos();
    }

    /** Watches entries, members, or both. */
    ApiResponse changes(ApiRequest request) throws Refused {
        return follow(request, "change", wanted(request));
    }

    /** Watches what a selection says. */
    ApiResponse follow(ApiRequest request, String name, Watch.Selection wanted) {
        String last = request.header(Parameter.LAST_EVENT_ID.name());
        String since = last == null ? request.text(Parameter.SINCE) : last;
        return ApiResponse.stream(channel -> {
            Watch watch = new Watch(new EventStream(channel), feed, name, wanted);
            watch.begin(since, heartbeatNanos);
            return watch;
        });
    }

    private Wanted wanted(ApiRequest request) throws Refused {
        KeyPrefixes begins = keys.prefixes(request);
        Scope scope = request.scope();
        long self = node.self().id();
        Supplier<KeyEnds> ends = () -> node.view().ends();
        boolean internal = request.choice(Parameter.INTERNAL).equals("show");
        return switch (request.choice(Parameter.OF)) {
            case "members" -> new Wanted(null, true, begins, internal, self, ends);
            case "all" -> new Wanted(scope, true, begins, internal, self, ends);
            default -> new Wanted(scope, false, begins, internal, self, ends);
        };
    }

    /** Watches the leader of the agent's group. */
    ApiResponse leader(ApiRequest request) throws Refused {
        trees.leadership(); // throws in a flat swarm, which has no leader
        return ApiResponse.stream(channel -> {
            LeaderWatch watch = new LeaderWatch(node, trees, new EventStream(channel));
            watch.begin(heartbeatNanos);
            return watch;
        });
    }
}
