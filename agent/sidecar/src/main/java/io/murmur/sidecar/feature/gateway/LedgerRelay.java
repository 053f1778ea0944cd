package io.murmur.sidecar.feature.gateway;

import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.ledger.LedgerRoutes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.FeatureSignals;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Lets an agent without a ledger serve its routes, through a gateway that has one. Thread-safe. */
public final class LedgerRelay implements Feature {
    /** Not backups, restores or erasures: the gateway cannot know who has the role admin here. */
    public static final Set<String> RESOURCES =
            Set.of("ledger", "ledger-proofs", "ledger-watch", "ledger-status", "sessions", "locks", "locks-watch");

    private static final List<String> HEADERS =
            List.of("Accept", "If-Match", "If-None-Match", "Last-Event-ID", "traceparent", "tracestate");

    /** For a pass, for a connection, and for a response beyond its deadline. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Node node;
    private final GatewayDirectory directory;
    private final OpenCalls calls;
    private final Map<Long, Held> passes = new ConcurrentHashMap<>();
    private @Nullable HttpClient client;

    /** The gateway that has served last. A snapshot's pages must all come from one. */
    private volatile long preferred;

    /** The one that has failed last. */
    private volatile long avoided;

    private record Held(MemberPasses.Pass pass, long sinceNanos) {}

    public LedgerRelay(Node node, GatewayDirectory directory, OpenCalls calls) {
        this.node = node;
        this.directory = directory;
        this.calls = calls;
    }

    public Route guard(Route route) {
        return RESOURCES.contains(route.resource())
                ? route.problems(ProblemKind.NO_QUORUM)
                        .interceptedBy(
                                request -> !node.config().ledger().enabled()
                                        && !request.caller().hasTeam()
                                        && directory.hasLedger(),
                                request -> relay(route, request))
                : route;
    }

    private ApiResponse relay(Route route, ApiRequest request) throws ApiException {
        // A session can be renewed twice, and a holder can acquire its lock again.
        boolean repeatable = route.method().equals("PUT") && !route.resource().equals("ledger");
        boolean mayHaveEffect = false;
        Duration timeout = timeout(route, request);
        String target = request.target();
        byte[] body = request.takeBody();
        String failure = "no agent with the ledger is live";
        for (GatewayDirectory.Listing gateway : inOrder()) {
            try {
                MemberPasses.Pass pass = pass(gateway.id());
                HttpRequest.Builder sent = HttpRequest.newBuilder(URI.create("https://" + pass.address() + target))
                        .method(route.method(), HttpRequest.BodyPublishers.ofByteArray(body))
                        .header("Authorization", pass.authorization())
                        .timeout(timeout);
                HEADERS.forEach(
                        name -> Optional.ofNullable(request.header(name)).ifPresent(value -> sent.header(name, value)));
                return respond(gateway.id(), client().send(sent.build(), HttpResponse.BodyHandlers.ofInputStream()));
            } catch (IOException e) {
                passes.remove(gateway.id());
                avoided = gateway.id();
                failure =
                        "cannot use the ledger of " + gateway.name() + ", over TCP at its gossip port: " + describe(e);
                mayHaveEffect |= !route.method().equals("GET") && !isUnsent(e);
                if (mayHaveEffect && !repeatable) {
                    break;
                }
            } catch (IllegalArgumentException e) {
                throw ApiException.badRequest("a header is malformed");
            } catch (InterruptedException e) {
                throw ApiException.interrupted();
            }
        }
        throw new ApiException(mayHaveEffect ? ProblemKind.OUTCOME_UNKNOWN : ProblemKind.NO_QUORUM, failure);
    }

    private static boolean isUnsent(IOException e) {
        return e instanceof ConnectException
                || e instanceof HttpConnectTimeoutException
                || e instanceof SSLHandshakeException;
    }

    private static String describe(IOException e) {
        return Objects.requireNonNullElse(e.getMessage(), "it takes no connection");
    }

    private Duration timeout(Route route, ApiRequest request) throws ApiException {
        Duration timeout = TIMEOUT.plusNanos(
                request.sent(LedgerRoutes.DEADLINE) == null
                        ? node.config().ledger().deadline().nanos()
                        : request.duration(LedgerRoutes.DEADLINE).toNanos());
        return route.parameters().contains(Parameter.WAIT) ? timeout.plus(request.duration(Parameter.WAIT)) : timeout;
    }

    /** Members spread over the gateways by their ids. */
    private List<GatewayDirectory.Listing> inOrder() {
        return directory.serving().stream()
                .filter(GatewayDirectory.Listing::ledger)
                .sorted(Comparator.comparing((GatewayDirectory.Listing each) -> each.id() == avoided)
                        .thenComparing(each -> each.id() != preferred)
                        .thenComparingLong(each -> each.id() * (node.self().id() | 1)))
                .toList();
    }

    private MemberPasses.Pass pass(long gateway) throws ConnectException, InterruptedException {
        Held held = passes.get(gateway);
        if (held != null && System.nanoTime() - held.sinceNanos < MemberPasses.LIFETIME.toNanos() / 2) {
            return held.pass;
        }
        try {
            Bytes response = calls.call(
                            MemberPasses.SERVICE, Encodings.hex(gateway), Bytes.NONE, TIMEOUT, FeatureSignals.NONE)
                    .get()
                    .body();
            held = new Held(MemberPasses.Pass.read(response), System.nanoTime());
            passes.keySet()
                    .retainAll(directory.all().stream()
                            .map(GatewayDirectory.Listing::id)
                            .toList());
            passes.put(gateway, held);
            return held.pass;
        } catch (ApiException | ExecutionException e) {
            throw new ConnectException(OpenCalls.problem(Objects.requireNonNullElse(e.getCause(), e))
                    .detail());
        }
    }

    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(TIMEOUT)
                    .sslContext(GatewayTrust.context(this::refusal))
                    .build();
        }
        return client;
    }

    private String refusal(X509Certificate certificate) {
        Bytes key = DerivedCertificate.publicKeyOf(certificate);
        return passes.values().stream().anyMatch(held -> held.pass.tlsKey().equals(key))
                ? ""
                : "it has another TLS key than it named";
    }

    private ApiResponse respond(long gateway, HttpResponse<InputStream> response) throws IOException {
        String type = response.headers().firstValue("Content-Type").orElse("");
        if (type.equals("text/event-stream")) {
            return ApiResponse.stream(new RelayedEvents(response.body()));
        }
        try (InputStream body = response.body()) {
            if (response.statusCode() == 401) {
                throw new ConnectException("it refuses this agent's pass, or has too many connections");
            }
            preferred = gateway;
            avoided = response.statusCode() >= 503 && response.statusCode() <= 504
                    ? gateway
                    : avoided == gateway ? 0 : avoided;
            ApiResponse relayed = ApiResponse.relayed(response.statusCode(), type, body.readAllBytes());
            for (String name : List.of("ETag", "Retry-After")) {
                response.headers().firstValue(name).ifPresent(value -> relayed.withHeader(name, value));
            }
            return relayed;
        }
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdownNow();
        }
    }
}
