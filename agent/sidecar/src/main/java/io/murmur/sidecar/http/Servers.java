package io.murmur.sidecar.http;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.sidecar.node.Node;
import io.murmur.telemetry.RequestSignals;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The HTTP servers that the configuration asks for. */
public final class Servers implements AutoCloseable {
    private final Config.Api wanted;
    private final Access access;
    private final Watchers watchers;
    private final @Nullable RequestSignals signals;

    private @Nullable ApiServer api;
    private @Nullable SocketServer socket;
    private @Nullable ApiServer health;

    private Servers(Config.Api wanted, Access access, @Nullable RequestSignals signals) {
        this.wanted = wanted;
        this.access = access;
        this.watchers = new Watchers(wanted.watchersMax());
        this.signals = signals;
    }

    /**
     * Starts the servers.
     *
     * @param routes the whole API
     * @param healthRoutes what {@code api.health} serves
     * @param signals watches the requests; null where the agent tells nobody
     * @throws IllegalArgumentException if the API would be exposed without being meant to, an address is taken, or a file that
     *     says who may use it has a fault
     * @throws UnknownHostException if an address to bind is not known
     */
    public static Servers start(
            Node node, List<Route> routes, List<Route> healthRoutes, @Nullable RequestSignals signals)
            throws UnknownHostException, InterruptedException {
        Config.Api wanted = node.config().api();
        Servers servers = new Servers(wanted, Access.of(wanted, node.troubles()), signals);
        boolean begun = false;
        try {
            servers.begin(node, routes, healthRoutes);
            begun = true;
            return servers;
        } finally {
            if (!begun) {
                servers.close();
            }
        }
    }

    private void begin(Node node, List<Route> routes, List<Route> healthRoutes)
            throws UnknownHostException, InterruptedException {
        if (!wanted.health().isEmpty()) {
            RouteTable table = new RouteTable(healthRoutes);
            health = listen("api.health", HostPort.parse(wanted.health()), service(table, guard(node), Access.OPEN));
        }
        if (!wanted.enabled() && wanted.socket().isEmpty()) {
            return;
        }
        RouteTable table = new RouteTable(routes, true);
        if (wanted.enabled()) {
            refuseExposed(wanted.bind().resolve());
            api = listen("api.bind", wanted.bind(), service(table, guard(node), access));
        }
        if (!wanted.socket().isEmpty()) {
            // no name can lead a page to a file
            RequestGuard guard = new RequestGuard(wanted.bodyMax().intBytes(), true, List::of);
            socket = SocketServer.start(
                    Path.of(wanted.socket()), wanted.socketUsers(), service(table, guard, access.bySocket()));
        }
    }

    private void refuseExposed(InetSocketAddress bind) {
        if (!bind.getAddress().isLoopbackAddress() && !wanted.exposed()) {
            throw new IllegalArgumentException(
                    "api.bind is not a loopback address, and api.exposed is not true: " + bind);
        }
    }

    private RequestGuard guard(Node node) {
        return new RequestGuard(
                wanted.bodyMax().intBytes(),
                wanted.exposed(),
                () -> node.config().api().hosts());
    }

    private ServerContext service(RouteTable routes, RequestGuard guard, Access by) {
        int bodyBytesMax = wanted.bodyMax().intBytes();
        return new ServerContext(
                routes,
                guard,
                by,
                bodyBytesMax,
                BodyBudget.fitting(bodyBytesMax),
                watchers,
                new RequestThreads(),
                signals);
    }

    private static ApiServer listen(String knob, HostPort at, ServerContext service)
            throws UnknownHostException, InterruptedException {
        return new ApiServer(service.answering(), new Listener(knob, at, service));
    }

    /** Returns the server at {@code api.bind}. Null if the configuration does not want one. */
    public @Nullable ApiServer api() {
        return api;
    }

    /** Returns the server that tells the agent's health and nothing else. Null if the configuration does not want one. */
    public @Nullable ApiServer health() {
        return health;
    }

    /** Looks whether files that say who may use the API have changed. To be called again and again, by one thread. */
    public void look() {
        if (access.look()) {
            watchers.end();
        }
    }

    @Override
    public void close() {
        if (api != null) {
            api.close();
        }
        if (socket != null) {
            socket.close();
        }
        if (health != null) {
            health.close();
        }
        access.close();
    }
}
