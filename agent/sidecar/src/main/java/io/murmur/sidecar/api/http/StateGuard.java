package io.murmur.sidecar.api.http;

import io.murmur.protocol.state.OwnedName;
import io.murmur.sidecar.host.node.IncompleteTrouble;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.os.health.Trouble;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps an agent that lacks entries from answering {@linkplain Route#readsState from its state}. Thread-safe. */
public final class StateGuard {
    /** Half of the time that the commands and the clients wait for a response. */
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(5);

    private final Node node;
    private final Set<Runnable> watchEnds = ConcurrentHashMap.newKeySet();

    public StateGuard(Node node) {
        this.node = node;
    }

    /** Waits for a new agent's first state. Throws a 503 problem if it does not arrive in time. */
    public static void awaitState(Node node) throws ApiException {
        try {
            if (!node.awaitState(STATE_TIMEOUT)) {
                throw new ApiException(
                        ProblemKind.JOINING,
                        "it has yet to get the swarm's entries, so retry or use another agent; `murmur doctor` says why");
            }
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }

    /** Like {@link #awaitState}, and also throws a 503 problem if entries did not fit. */
    public static void requireComplete(Node node) throws ApiException {
        awaitState(node);
        if (isShutOut(node)) {
            throw new ApiException(
                    ProblemKind.JOINING, "it is not admitted, so it has no entries; `murmur doctor` says why");
        }
        if (node.view().isIncomplete()) {
            throw new ApiException(
                    ProblemKind.INCOMPLETE,
                    "entries did not fit here, so use another agent; " + IncompleteTrouble.REMEDY);
        }
    }

    /** An agent without seeds takes itself for a new swarm, also after it has lost its store, and with it its passport. */
    private static boolean isShutOut(Node node) {
        return !node.troubles().reason(Trouble.ADMISSION).isEmpty()
                && Scan.of(node.view().state().trie()).allMatch(OwnedName::isInternal);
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
