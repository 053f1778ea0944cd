package io.murmur.client;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Background;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.TraceHeaders;
import io.murmur.client.internal.WatchDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to one agent, and turns error responses into exceptions. */
final class AgentRequests implements Connection {
    /** The timeout of requests that the agent serves without waiting for other agents. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** By default, an agent sends something on a watch at least every 30 s. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);
    private static final String PROBLEM = "urn:murmur:problem:";

    private final HttpClient http;
    private final String base;
    private final @Nullable String token;
    private final Retries retries;
    private final Duration idleTimeout;
    private final Supplier<Map<String, String>> trace;

    private AgentRequests(
            HttpClient http,
            String base,
            @Nullable String token,
            Retries retries,
            Duration idleTimeout,
            Supplier<Map<String, String>> trace) {
        this.trace = trace;
        this.retries = retries;
        this.idleTimeout = idleTimeout;
        this.http = http;
        this.base = base;
        this.token = token;
    }

    /** @throws IllegalArgumentException if the address is not an HTTP or HTTPS address */
    static AgentRequests to(String address) {
        String full = address.contains("://") ? address : "http://" + address;
        // Many other APIs are configured with their version.
        URI uri = URI.create(full.replaceFirst("/$", "").replaceFirst("^(https?://[^/]*)/v1$", "$1"));
        if (address.startsWith("unix:")
                || uri.getHost() == null
                || !String.valueOf(uri.getScheme()).matches("https?")) {
            throw new IllegalArgumentException("invalid API address: " + address + ", expected http://host:port");
        }
        return new AgentRequests(http().build(), uri.toString(), null, Retries.DEFAULT, IDLE_TIMEOUT, Map::of);
    }

    private static HttpClient.Builder http() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY) // the application's would get the token
                .connectTimeout(TIMEOUT)
                .executor(Background.THREADS);
    }

    AgentRequests with(SSLContext trust) {
        return new AgentRequests(http().sslContext(trust).build(), base, token, retries, idleTimeout, trace);
    }

    AgentRequests with(String bearer) {
        AgentRequests changed = new AgentRequests(http, base, bearer, retries, idleTimeout, trace);
        changed.request("/"); // fails early if the token is not a valid header value
        return changed;
    }

    AgentRequests with(Retries changed) {
        return new AgentRequests(http, base, token, changed, idleTimeout, trace);
    }

    /** @param changed zero for none */
    AgentRequests withIdleTimeout(Duration changed) {
        return new AgentRequests(http, base, token, retries, changed, trace);
    }

    /** @param headers returns the trace context of a request that the calling thread is about to send */
    AgentRequests withTrace(Supplier<Map<String, String>> headers) {
        return new AgentRequests(http, base, token, retries, idleTimeout, headers);
    }

    CallChannel.Target target() {
        return new CallChannel.Target(base, http.sslContext(), token);
    }

    /** Retries an action that has no effect if it fails. */
    <T> T retrying(Duration timeout, Supplier<T> action) {
        Duration limit = timeout.compareTo(TIMEOUT) < 0 ? timeout : TIMEOUT;
        return retries.run(Request.get(), limit, unused -> action.get());
    }

    Retries retries() {
        return retries;
    }

    Map<String, String> trace() {
        return trace.get();
    }

    @Override
    public Connection within(String traceparent) {
        return withTrace(() -> TraceHeaders.within(traceparent, trace()));
    }

    @Override
    public AgentRequests untraced() {
        return withTrace(Map::of);
    }

    Duration idleTimeout() {
        return idleTimeout;
    }

    @Override
    public JsonNode send(Request request) {
        return retries.run(request, TIMEOUT.plus(request.delay()), this::attempt);
    }

    private JsonNode attempt(Request request) {
        HttpRequest.Builder built =
                request(request.target()).method(request.method(), BodyPublishers.ofByteArray(request.body()));
        request.headers().forEach(built::header);
        try {
            HttpResponse<byte[]> response = send(built, TIMEOUT.plus(request.delay()));
            return response.statusCode() == 204 ? JSON.createObjectNode() : document(response);
        } catch (MurmurException e) {
            if (request.tolerates(e.kind())) {
                return MissingNode.getInstance();
            }
            throw e;
        }
    }

    @Override
    public <T> Watch<T> watch(WatchDecoder<T> decoder) {
        return SwarmWatch.open(this, decoder);
    }

    @Override
    public boolean isTemporary(RuntimeException failure) {
        return failure instanceof MurmurException known && known.isTemporary();
    }

    @Override
    public RuntimeException partial(Coverage coverage) {
        return MurmurException.partial(coverage.agents(), coverage.reason());
    }

    @Override
    public RuntimeException refused(int step, String reason) {
        return new TransactionRefusedException(step, reason);
    }

    @Override
    public RuntimeException lockLost(String lock, String reason) {
        return new LockLostException(lock, reason);
    }

    @Override
    public RuntimeException interrupted(InterruptedException cause) {
        return MurmurException.interrupted(cause);
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path));
        trace().forEach((name, value) -> {
            if (!name.equals(TraceHeaders.BAGGAGE)) {
                request.header(name, value);
            }
        });
        return token == null ? request : request.header("Authorization", "Bearer " + token);
    }

    /** Sends a request and returns the JSON response. Writes of entries report an unknown outcome by its cause. */
    JsonNode document(HttpRequest.Builder request, Duration timeout) {
        Request kind = request.build().method().equals("GET") ? Request.get() : Request.post();
        try {
            return retries.run(kind, timeout, unused -> document(send(request, timeout)));
        } catch (OutcomeUnknownException e) {
            throw e.getCause() instanceof MurmurException cause ? cause : e;
        }
    }

    JsonNode get(String path) {
        return document(request(path), TIMEOUT);
    }

    /** Sends a GET that the agent may block for up to {@code wait}. */
    JsonNode get(String path, Duration wait) {
        return document(request(path), TIMEOUT.plus(wait));
    }

    /** Reads a large value. The agent responds only once it has fetched all of it. */
    byte[] bytes(HttpRequest.Builder request, Duration timeout) {
        HttpResponse<byte[]> response;
        try {
            response = send(request, timeout);
        } catch (AgentUnreachableException e) {
            if (e.getCause() instanceof HttpTimeoutException cause && !(cause instanceof HttpConnectTimeoutException)) {
                throw new AgentUnreachableException(
                        "the large value did not arrive in time; the agent may still be fetching it", cause);
            }
            throw e;
        }
        if (response.statusCode() != 200) {
            throw error(response);
        }
        return response.body();
    }

    /**
     * Like {@link #get}, but accepts any status unless the body is a problem document. Health checks use the status as
     * a result.
     */
    JsonNode report(String path) {
        HttpResponse<byte[]> response = send(request(path), TIMEOUT);
        boolean problem =
                response.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json");
        return problem ? document(response) : read(response.statusCode(), response.body());
    }

    private JsonNode document(HttpResponse<byte[]> response) {
        if (response.statusCode() / 100 != 2) {
            throw error(response);
        }
        return read(response.statusCode(), response.body());
    }

    /** Opens a streaming response. The caller must close it. */
    InputStream stream(HttpRequest.Builder request) {
        // sendAsync would complete in the common pool
        Future<HttpResponse<InputStream>> pending =
                Background.THREADS.submit(() -> http.send(request.build(), BodyHandlers.ofInputStream()));
        try {
            HttpResponse<InputStream> response = pending.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (response.statusCode() == 200) {
                return response.body();
            }
            try (InputStream body = response.body()) {
                throw error(response.statusCode(), body.readAllBytes());
            }
        } catch (ExecutionException e) {
            throw unreachable(e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause()));
        } catch (TimeoutException e) {
            pending.cancel(true);
            throw unreachable(new HttpTimeoutException("request timed out"));
        } catch (IOException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            pending.cancel(true);
            throw MurmurException.interrupted(e);
        }
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request, Duration timeout) {
        try {
            return http.send(request.timeout(timeout).build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }

    AgentUnreachableException unreachable(IOException cause) {
        return new AgentUnreachableException(reason(cause), cause);
    }

    private String reason(IOException cause) {
        if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
            return "cannot connect to the agent at " + base + "; nothing was sent";
        }
        if (cause instanceof HttpTimeoutException) {
            return "the agent at " + base + " did not respond in time";
        }
        if (cause instanceof SSLException) {
            return "TLS connection to the agent at " + base + " failed: " + cause.getMessage();
        }
        return "the connection to the agent at " + base + " closed before it responded";
    }

    private MurmurException error(HttpResponse<byte[]> response) {
        MurmurException error = error(response.statusCode(), response.body());
        response.headers()
                .firstValue("Retry-After")
                .filter(seconds -> seconds.matches("[0-9]{1,6}"))
                .ifPresent(seconds -> error.retryAfterMillis = 1_000 * Long.parseLong(seconds));
        return error;
    }

    /** @param status 0 to take it from the problem */
    MurmurException error(int status, byte[] body) {
        JsonNode problem = read(status, body);
        String type = problem.path("type").asText();
        if (!type.startsWith(PROBLEM)) {
            throw unexpectedResponse(status, null);
        }
        String kind = type.substring(PROBLEM.length());
        String message =
                problem.path("title").asText() + ": " + problem.path("detail").asText();
        return switch (kind) {
            case VersionConflictException.KIND -> new VersionConflictException(status, message);
            case TooFewCopiesException.KIND ->
                new TooFewCopiesException(
                        status, message, problem.path("copies").asInt());
            default -> new MurmurException(kind, problem.path("status").asInt(status), message, null);
        };
    }

    private JsonNode read(int status, byte[] body) {
        try {
            JsonNode document = JSON.readTree(body);
            if (document.isObject()) {
                return document;
            }
        } catch (IOException e) {
            throw unexpectedResponse(status, e);
        }
        throw unexpectedResponse(status, null);
    }

    private MurmurException unexpectedResponse(int status, @Nullable IOException cause) {
        String message = "unexpected response from " + base + " (status " + status + "); is this a Murmur agent?";
        return new MurmurException("answer", status, message, cause);
    }

    /** Parses the data of an event. */
    JsonNode document(EventReader.Frame event) {
        return read(200, event.data().getBytes(StandardCharsets.UTF_8));
    }
}
