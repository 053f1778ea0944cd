package io.murmur.sidecar.api.http;

import io.murmur.sidecar.trust.access.Caller;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves HTTP on the connections that a gateway has admitted. Thread-safe. */
public final class GatewayServer implements AutoCloseable {

    private final ServerContext shared;

    private final RouteTable ofMembers;
    private final Listener listener;

    /** Each team has its own memory for bodies, so that its stalled uploads hold up no other team's. */
    private final Map<String, BodyBudget> bodies = new ConcurrentHashMap<>();

    GatewayServer(InetSocketAddress at, ServerContext shared, List<Route> ofMembers, Consumer<Channel> greeter)
            throws InterruptedException {
        this.shared = shared;
        this.ofMembers = new RouteTable(ofMembers);
        this.listener = new Listener(at, greeter);
    }

    /** Serves a connection of a job. With a refusal, its first request gets that. Runs on its event loop. */
    public void serve(Channel connection, Caller caller, RemoteJob job, @Nullable Problem refusal) {
        BodyBudget own = bodies.computeIfAbsent(
                caller.team(), _ -> new BodyBudget(Math.max(2L * FrameDecoder.FRAME_BYTES_MAX, shared.bodyBytesMax())));
        connection.attr(FrameChannel.OWN_BUDGET).set(own);
        Access access = new Access(caller, null, null, null, shared.access().auditLog());
        start(connection, shared.routes(), shared.guard(), access, own, job, refusal);
    }

    /** Serves a connection of a member, each of whose requests has an {@code Authorization} header. */
    public void serve(Channel connection, Function<String, Caller> byAuthorization) {
        Access access = new Access(
                Caller.ANONYMOUS,
                null,
                headers -> byAuthorization.apply(headers.get(HttpHeaderNames.AUTHORIZATION, "")),
                null,
                shared.access().auditLog());
        start(
                connection,
                ofMembers,
                new RequestGuard(shared.bodyBytesMax(), true, List::of),
                access,
                shared.bodies(),
                null,
                null);
    }

    private void start(
            Channel connection,
            RouteTable routes,
            RequestGuard guard,
            Access access,
            BodyBudget budget,
            @Nullable RemoteJob job,
            @Nullable Problem refusal) {
        ServerContext context = new ServerContext(
                routes,
                guard,
                access,
                shared.bodyBytesMax(),
                budget,
                shared.output(),
                shared.watchers(),
                shared.threads(),
                shared.paces(),
                shared.signals(),
                job);
        Listener.connect(connection.pipeline(), context, Listener.IDLE_TIMEOUT, false, refusal);
        connection.read();
    }

    /** Ends a job's connection without failing a request, because the job has moved to another gateway. */
    public static void retire(Channel connection) {
        connection.pipeline().fireUserEventTriggered(HttpConnection.RETIRE);
    }

    @Override
    public void close() {
        new ApiServer(shared, listener).close();
    }
}
