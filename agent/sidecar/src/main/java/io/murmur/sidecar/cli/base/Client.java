package io.murmur.sidecar.cli.base;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.cli.base.ApiTransport.Request;
import io.murmur.sidecar.cli.base.ApiTransport.Response;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.AccessDocument;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The command line's client for an agent's API. An error response or a connection error throws a {@link Failure}. */
public final class Client {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Allows time to fetch a large value from another agent. */
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(40);

    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(10);

    private static final String ACCESS = "/v1/access";
    private static final String VERSION = "/v1/version";

    private final ApiTransport transport;
    private final String base;
    private final String token;
    private final @Nullable CommandTrace trace;

    /**
     * Creates a client for one agent.
     *
     * @param api the API's address; {@code http://} is optional
     * @param token the bearer token; empty for none
     * @param authorities see {@link ApiTransport#to}
     */
    public Client(String api, String token, String authorities) {
        String given = api.isEmpty() ? ApiCommand.DEFAULT_ADDRESS : api;
        String address = given.contains("://") || given.startsWith(SocketTransport.SCHEME) ? given : "http://" + given;
        // Many other APIs are configured with their version.
        this.base = address.replaceFirst("/$", "").replaceFirst("^(https?://[^/]*)/v1$", "$1");
        this.transport = ApiTransport.to(base, authorities);
        if (token.chars().anyMatch(character -> character <= ' ')) {
            throw Failure.misuse(
                    "a token cannot contain whitespace; is this the agent's tokens file rather than your token?");
        }
        this.token = token;
        this.trace = null;
    }

    private Client(Client other, @Nullable CommandTrace trace) {
        this.base = other.base;
        this.transport = other.transport;
        this.token = other.token;
        this.trace = trace;
    }

    /** Returns a client whose requests are in a trace. With null, they continue that of the environment, if any. */
    public Client tracedBy(@Nullable CommandTrace other) {
        return new Client(this, other);
    }

    /** Percent-encodes a path segment or a query parameter. */
    public static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns {@code &name=value} for a query, or the empty string if there is no value. */
    public static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + escaped(value);
    }

    /** Returns {@code &name=value} for each value. */
    public static String repeated(String name, List<String> values) {
        return values.stream().map(value -> "&" + name + "=" + escaped(value)).collect(Collectors.joining());
    }

    /** Returns the path of an entry in the swarm scope. */
    public static String entry(String key) {
        return "/v1/entries/" + escaped(key) + "?scope=swarm";
    }

    public String get(String path) {
        return get(path, Duration.ZERO);
    }

    /** Returns the health document, whether or not the agent is healthy. */
    public String health() {
        Response response = send("GET", "/v1/health", null, Map.of(), TIMEOUT);
        byte[] body = read(response);
        if (response.status() != 200 && response.status() != 503) {
            throw failure(response.status(), body);
        }
        return text(body);
    }

    public byte[] bytes(String path) {
        return requireSuccess(send("GET", path, null, Map.of("Accept", "application/octet-stream"), FETCH_TIMEOUT));
    }

    /** Sends a GET, and parses the response. */
    public <T> T get(String path, Class<T> type) {
        return Json.read(get(path), type);
    }

    /** Sends a GET that the agent may block for up to {@code wait}. */
    public String get(String path, Duration wait) {
        return text(requireSuccess(send("GET", path, null, Map.of(), TIMEOUT.plus(wait))));
    }

    /** Sends a GET as {@link #get(String, Duration)} does, and declines an answer that the agent has cached. */
    public String getFresh(String path, Duration wait) {
        return text(requireSuccess(send("GET", path, null, Map.of("Cache-Control", "no-cache"), TIMEOUT.plus(wait))));
    }

    public String post(String path, byte[] body) {
        return post(path, body, Duration.ZERO);
    }

    public String post(String path, byte[] body, Duration wait) {
        return text(requireSuccess(send("POST", path, body, Map.of(), TIMEOUT.plus(wait))));
    }

    /** Sends a request, and returns the bytes of its response. {@code headers} gets each header that it names. */
    public byte[] exchange(String method, String path, byte[] body, Duration wait, Map<String, String> headers) {
        Response response = send(method, path, body, Map.of(), TIMEOUT.plus(wait));
        headers.replaceAll((name, _) -> response.header(name));
        return requireSuccess(response);
    }

    /** Writes an entry and returns its version. */
    public String put(String path, byte[] value) {
        Response response = send("PUT", path, value, Map.of(), TIMEOUT);
        requireSuccess(response);
        if (response.header("ETag").isEmpty()) {
            throw unexpected(response.status());
        }
        return response.header("ETag").replace("\"", "");
    }

    public String put(String path, byte[] body, Map<String, String> headers) {
        return text(requireSuccess(send("PUT", path, body, headers, TIMEOUT)));
    }

    public String put(String path, byte[] body, Duration wait) {
        return text(requireSuccess(send("PUT", path, body, Map.of(), TIMEOUT.plus(wait))));
    }

    public String delete(String path, Map<String, String> headers) {
        return text(requireSuccess(send("DELETE", path, null, headers, TIMEOUT)));
    }

    public String delete(String path, Duration wait) {
        return text(requireSuccess(send("DELETE", path, null, Map.of(), TIMEOUT.plus(wait))));
    }

    /** Opens a stream without a read timeout. The caller must close it. */
    public InputStream stream(String path, String lastId) {
        return stream(path, lastId, Duration.ZERO);
    }

    /**
     * Opens a stream whose reads time out after {@code idleTimeout}. Unix sockets cannot be partitioned, so they have
     * no timeout.
     */
    public InputStream stream(String path, String lastId, Duration idleTimeout) {
        Duration timeout = base.startsWith("unix:") ? Duration.ZERO : idleTimeout;
        Map<String, String> headers = lastId.isEmpty() ? Map.of() : Map.of("Last-Event-ID", lastId);
        return opened(send("GET", path, null, headers, timeout));
    }

    /** Sends a POST whose response streams for up to {@code wait}. The caller must close it. */
    public InputStream postForStream(String path, byte[] body, Duration wait) {
        return opened(send("POST", path, body, Map.of(), TIMEOUT.plus(wait)));
    }

    private InputStream opened(Response response) {
        if (response.status() != 200) {
            throw failure(response.status(), read(response));
        }
        return response.body();
    }

    /**
     * Sends an empty POST and streams the response to {@code out}. Returns the number of bytes.
     *
     * @throws IOException only if {@code out} fails
     */
    public long download(String path, OutputStream out) throws IOException {
        try (InputStream body = opened(send("POST", path, new byte[0], Map.of(), DOWNLOAD_TIMEOUT))) {
            long length = 0;
            for (byte[] chunk = readChunk(body); chunk.length > 0; chunk = readChunk(body)) {
                out.write(chunk);
                length += chunk.length;
            }
            return length;
        }
    }

    private byte[] readChunk(InputStream body) {
        try {
            return body.readNBytes(64 << 10);
        } catch (IOException e) {
            throw new Failure(Failure.UNREACHABLE, "the agent at " + base + " stopped sending the response");
        }
    }

    private Response send(
            String method, String path, byte @Nullable [] body, Map<String, String> headers, Duration timeout) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.putAll(trace == null ? TraceVariables.headers(System.getenv()) : trace.headers());
        if (!token.isEmpty()) {
            all.put("Authorization", "Bearer " + token);
        }
        try {
            Response response =
                    transport.send(new Request(method, path, body == null ? null : Bytes.of(body), all, timeout));
            if (trace != null) {
                trace.onResponse(response.header("Murmur-Trace"));
            }
            if (response.status() != 403) {
                return response;
            }
            Failure refusal = failure(response.status(), read(response));
            Client owner = refusal.is("role") && !path.equals(ACCESS) && !path.equals(VERSION)
                    ? tracedBy(null).throughSocket()
                    : null;
            if (owner == null) {
                throw refusal;
            }
            return owner.tracedBy(trace).send(method, path, body, headers, timeout);
        } catch (IOException e) {
            throw failure(e);
        } catch (IllegalArgumentException e) {
            throw Failure.misuse(
                    "invalid API address " + base + ", expected http://host:port, https://host:port or unix:FILE");
        }
    }

    /** Returns a client for the same agent's Unix socket, or null if this user may not use it. */
    private @Nullable Client throughSocket() {
        try {
            String socket = isLocal() ? get(ACCESS, AccessDocument.class).socket() : null;
            Client owner = socket == null || !new File(socket).canWrite()
                    ? null
                    : new Client(SocketTransport.SCHEME + socket, "", "");
            // Behind a forwarded port, the same path may belong to another agent.
            return owner != null && owner.agentId().equals(agentId()) ? owner : null;
        } catch (IOException | IllegalArgumentException e) {
            return null; // the refusal says what is needed
        }
    }

    /** Another machine must not direct requests to this one's sockets. */
    private boolean isLocal() throws IOException {
        String name = URI.create(base).getHost();
        if (name == null) {
            return false;
        }
        InetAddress host = InetAddress.getAllByName(name)[0];
        return host.isLoopbackAddress() || host.isAnyLocalAddress() || NetworkInterface.getByInetAddress(host) != null;
    }

    private String agentId() {
        return get(VERSION, VersionDocument.class).agentId();
    }

    private byte[] read(Response response) {
        try (InputStream body = response.body()) {
            return body.readAllBytes();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private byte[] requireSuccess(Response response) {
        byte[] body = read(response);
        if (response.status() >= 300) {
            throw failure(response.status(), body).withRetryAfter(response.header("Retry-After"));
        }
        return body;
    }

    private static String text(byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }

    private Failure failure(int status, byte[] body) {
        if (status == 401) {
            return Failure.negative(
                    token.isEmpty()
                            ? "the API requires a token: set MURMUR_TOKEN or use --token-file. The agent's user needs none"
                                    + " on its api.socket, such as --api unix:$HOME/.murmur/swarm/data/api.sock"
                            : "the agent does not recognise this token");
        }
        try {
            Problem problem = Json.read(text(body), Problem.class);
            return new Failure(problem);
        } catch (IllegalArgumentException e) {
            return unexpected(status);
        }
    }

    /** A proxy that fails may already have forwarded the request. */
    private static Failure unexpected(int status) {
        String line = "unexpected HTTP status " + status + "; is this a Murmur agent?";
        return status < 500
                ? Failure.negative(line)
                : new Failure(Failure.UNREACHABLE, line + " A write may have been applied");
    }

    private Failure failure(IOException cause) {
        return switch (cause) {
            case SocketTimeoutException _, ClosedChannelException _ -> // a Unix socket is closed on timeout
                new Failure(Failure.UNREACHABLE, "timed out waiting for the agent at " + base);
            case AccessDeniedException _ -> Failure.negative("permission denied: " + base);
            case SSLException _ ->
                new Failure(
                        Failure.UNREACHABLE,
                        "TLS connection to " + base + " failed (" + tlsReason(cause)
                                + "); use --ca to trust the CA of the agent's certificate");
            case ConnectException _ ->
                new Failure(
                        Failure.UNREACHABLE,
                        "cannot connect to an agent at " + base
                                + "; set --api, or start it: `murmur join` restarts a member, and `murmur init` creates a swarm");
            default ->
                new Failure(
                        Failure.UNREACHABLE,
                        "the connection to the agent at " + base + " was lost, so a write may have been applied");
        };
    }

    /** The JDK's message for an untrusted certificate is mostly class names, so this uses the root cause. */
    private static String tlsReason(IOException cause) {
        boolean untrusted = cause.getCause() instanceof CertificateException
                && String.valueOf(cause.getMessage()).contains("PKIX");
        Throwable root = cause;
        while (untrusted && root.getCause() != null) {
            root = root.getCause();
        }
        return (untrusted ? "its certificate is not trusted: " : "") + root.getMessage();
    }
}
