package io.murmur.sidecar.cli.base;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.base.ApiTransport.Request;
import io.murmur.sidecar.cli.base.ApiTransport.Response;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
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

/** Calls the API of an agent. Throws a {@link Failure} with a message if there is no good answer. */
public final class Client {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Allows for a long value that another agent has to send first. */
    private static final Duration FETCH_PATIENCE = Duration.ofSeconds(40);

    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(10);

    private final ApiTransport courier;
    private final String base;
    private final String token;

    /**
     * Calls one agent.
     *
     * @param api the address of its API; {@code http://} may be left out
     * @param token that it asks for; empty if there is none
     * @param authorities see {@link ApiTransport#to}
     */
    public Client(String api, String token, String authorities) {
        String address = api.contains("://") || api.startsWith(SocketTransport.SCHEME) ? api : "http://" + api;
        this.base = address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
        this.courier = ApiTransport.to(base, authorities);
        if (token.chars().anyMatch(character -> character <= ' ')) {
            throw new Failure(
                    Failure.MISUSE, "a token is one word; this may be the file of the agent, and not your token");
        }
        this.token = token;
    }

    /** Escapes a key or a parameter for a URL. */
    public static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns a parameter with each of some values. */
    public static String repeated(String name, List<String> values) {
        return values.stream().map(value -> "&" + name + "=" + escaped(value)).collect(Collectors.joining());
    }

    /** Returns the path of an entry that the whole swarm shares. */
    public static String entry(String key) {
        return "/v1/entries/" + escaped(key) + "?scope=swarm";
    }

    public String get(String path) {
        return get(path, Duration.ZERO);
    }

    /** Returns what an agent says of its health, good or bad. */
    public String health() {
        Response answer = ask("GET", "/v1/health", null, Map.of(), PATIENCE);
        byte[] body = read(answer);
        if (answer.status() != 200 && answer.status() != 503) {
            throw failure(answer.status(), body);
        }
        return text(body);
    }

    public byte[] bytes(String path) {
        return good(ask("GET", path, null, Map.of("Accept", "application/octet-stream"), FETCH_PATIENCE));
    }

    /** An answer that may take a while, since the agent waits for something. */
    public String get(String path, Duration wait) {
        return text(good(ask("GET", path, null, Map.of(), PATIENCE.plus(wait))));
    }

    public String post(String path, byte[] body) {
        return post(path, body, Duration.ZERO);
    }

    public String post(String path, byte[] body, Duration wait) {
        return text(good(ask("POST", path, body, Map.of(), PATIENCE.plus(wait))));
    }

    /** Writes an entry and returns its version. */
    public String put(String path, byte[] value) {
        Response answer = ask("PUT", path, value, Map.of(), PATIENCE);
        good(answer);
        return answer.tag().replace("\"", "");
    }

    public String put(String path, byte[] body, Map<String, String> headers) {
        return text(good(ask("PUT", path, body, headers, PATIENCE)));
    }

    public String put(String path, byte[] body, Duration wait) {
        return text(good(ask("PUT", path, body, Map.of(), PATIENCE.plus(wait))));
    }

    public String delete(String path, Map<String, String> headers) {
        return text(good(ask("DELETE", path, null, headers, PATIENCE)));
    }

    /** Returns an answer that goes on until it is closed. */
    public InputStream stream(String path, String lastId) {
        return stream(path, lastId, Duration.ZERO);
    }

    /** Opens a stream whose reads time out after some silence. A Unix socket cannot be cut, and has no timeout. */
    public InputStream stream(String path, String lastId, Duration idleTimeout) {
        Duration timeout = base.startsWith("unix:") ? Duration.ZERO : idleTimeout;
        Map<String, String> headers = lastId.isEmpty() ? Map.of() : Map.of("Last-Event-ID", lastId);
        Response answer = ask("GET", path, null, headers, timeout);
        if (answer.status() != 200) {
            throw failure(answer.status(), read(answer));
        }
        return answer.body();
    }

    /**
     * Posts nothing, and copies a long answer as it arrives. Returns its length.
     *
     * @throws IOException only if {@code out} fails
     */
    public long download(String path, OutputStream out) throws IOException {
        Response answer = ask("POST", path, new byte[0], Map.of(), DOWNLOAD_TIMEOUT);
        if (answer.status() != 200) {
            throw failure(answer.status(), read(answer));
        }
        try (InputStream body = answer.body()) {
            long length = 0;
            for (byte[] part = readPart(body); part.length > 0; part = readPart(body)) {
                out.write(part);
                length += part.length;
            }
            return length;
        }
    }

    private byte[] readPart(InputStream body) {
        try {
            return body.readNBytes(64 << 10);
        } catch (IOException e) {
            throw new Failure(Failure.UNREACHABLE, "the agent at " + base + " has stopped sending");
        }
    }

    private Response ask(
            String method, String path, byte @Nullable [] body, Map<String, String> headers, Duration patience) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        if (!token.isEmpty()) {
            all.put("Authorization", "Bearer " + token);
        }
        try {
            return courier.ask(new Request(method, path, body == null ? null : Bytes.of(body), all, patience));
        } catch (IOException e) {
            throw failure(e);
        } catch (IllegalArgumentException e) {
            throw new Failure(
                    Failure.MISUSE,
                    "not an address of an API: " + base
                            + ", expected http://host:port, https://host:port or unix:FILE");
        }
    }

    private byte[] read(Response answer) {
        try (InputStream body = answer.body()) {
            return body.readAllBytes();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private byte[] good(Response answer) {
        byte[] body = read(answer);
        if (answer.status() >= 300) {
            throw failure(answer.status(), body);
        }
        return body;
    }

    private static String text(byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }

    private Failure failure(int status, byte[] body) {
        if (status == 401) {
            return new Failure(
                    Failure.NO,
                    token.isEmpty()
                            ? "the API asks for a token: set MURMUR_TOKEN, or name the file with yours by --token-file"
                            : "the agent does not know this token");
        }
        try {
            Problem problem = Json.read(text(body), Problem.class);
            return new Failure(problem);
        } catch (IllegalArgumentException e) {
            return new Failure(Failure.NO, "the API answered " + status + ", is this a Murmur agent?");
        }
    }

    private Failure failure(IOException why) {
        return switch (why) {
            case SocketTimeoutException _, ClosedChannelException _ -> // the second is a Unix socket that took too long
                new Failure(Failure.UNREACHABLE, "the agent at " + base + " does not answer in time");
            case AccessDeniedException _ -> new Failure(Failure.NO, "this user may not use " + base);
            case SSLException _ ->
                new Failure(
                        Failure.UNREACHABLE,
                        "no secure connection to " + base + " (" + tlsReason(why)
                                + "); --ca names the authority of the agent's certificate");
            default ->
                new Failure(
                        Failure.UNREACHABLE,
                        "no agent answers at " + base + "; start one with `murmur agent`, or say --api where it is");
        };
    }

    /** The JDK's message for an unknown authority consists of its class names. */
    private static String tlsReason(IOException why) {
        boolean untrusted = why.getCause() instanceof CertificateException
                && String.valueOf(why.getMessage()).contains("PKIX");
        Throwable root = why;
        while (untrusted && root.getCause() != null) {
            root = root.getCause();
        }
        return (untrusted ? "its certificate is not trusted: " : "") + root.getMessage();
    }
}
