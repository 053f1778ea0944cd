package io.murmur.sidecar.api.http;

import io.murmur.sidecar.host.node.IncompleteTrouble;
import io.murmur.sidecar.host.node.Node;
import io.netty.channel.Channel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps an agent that lacks entries from answering {@linkplain Route#readsState from its state}. Thread-safe. */
public final class StateGuard {
    private final Node node;
    private final Set<Runnable> watchEnds = ConcurrentHashMap.newKeySet();

    public StateGuard(Node node) {
        this.node = node;
    }

    /** Throws a 503 problem if the agent lacks entries. */
    public static void requireComplete(Node node) throws ApiException {
        if (node.view().isIncomplete()) {
            throw new ApiException(
                    ProblemKind.INCOMPLETE,
                    "entries did not fit here, so use another agent; " + IncompleteTrouble.REMEDY);
        }
    }

    /** Returns the route with a handler that rejects the requests that read the state. */
    public Route guard(Route route) {
        var readsState = route.stateReads();
        return readsState == null
                ? route
                : route.handledBy(request -> readsState.test(request)
                        ? handle(route, request)
                        : route.handler().handle(request));
    }

    private ApiResponse handle(Route route, ApiRequest request) throws ApiException {
        requireComplete(node);
        ApiResponse response = route.handler().handle(request);
        ApiResponse.Stream stream = response.stream;
        if (stream != null) {
            response.stream = tracked(stream);
        } else if (route.method().equals("GET")) {
            requireComplete(node); // it may have waited
        }
        return response;
    }

    private ApiResponse.Stream tracked(ApiResponse.Stream stream) {
        return new ApiResponse.Stream() {
            @Override
            public ChangeStream start(Channel channel) {
                ChangeStream watch = stream.start(channel);
                EventStream events = new EventStream(channel);
                Runnable end = events.coalescing(() -> {
                    if (channel.isActive()) {
                        watch.onIncomplete();
                        events.end();
                        var _ = channel.close(); // a stalled client would keep it open
                    }
                });
                watchEnds.add(end);
                var _ = channel.closeFuture().addListener(_ -> watchEnds.remove(end));
                if (node.view().isIncomplete()) {
                    end.run();
                }
                return watch;
            }

            @Override
            public void discard() {
                stream.discard();
            }

            @Override
            public boolean isWatch() {
                return stream.isWatch();
            }
        };
    }

    /** Ends the watches of the state, whose clients would take silence for no change. */
    public void endWatches() {
        watchEnds.forEach(Runnable::run);
    }
}
