package io.murmur.sidecar.http;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An answer of the API, before it is written as HTTP. */
public final class ApiResponse {
    private static final String PROBLEM = "application/problem+json";

    final int status;
    final String type;
    final byte[] body;
    /** Sends events instead of a body. Null if there is a body. */
    final @Nullable Stream stream;

    final Map<String, String> headers = new LinkedHashMap<>();

    /** The version of the entry that the request wrote; null if it wrote none. */
    @Nullable
    public String written;

    /** The keys of several entries that the request wrote, for people; null if it wrote one, or none. */
    @Nullable
    public List<String> keys;

    private ApiResponse(int status, String type, byte[] body, @Nullable Stream stream) {
        this.status = status;
        this.type = type;
        this.body = body;
        this.stream = stream;
    }

    /** An answer that goes on until the connection ends. */
    @FunctionalInterface
    public interface Stream {
        /** Begins to send events to a connection, on its loop. */
        ChangeStream begin(Channel channel);
    }

    public static ApiResponse json(int status, Object document) {
        return new ApiResponse(status, "application/json", Json.bytes(document), null);
    }

    public static ApiResponse bytes(byte[] body) {
        return new ApiResponse(200, "application/octet-stream", body, null);
    }

    /** Makes an answer for browsers. */
    static ApiResponse file(String type, byte[] body) {
        return new ApiResponse(200, type, body, null);
    }

    /** Makes the answer for a browser that is to look elsewhere. */
    static ApiResponse elsewhere(String address) {
        return new ApiResponse(302, "", new byte[0], null).with("Location", address);
    }

    /** Makes an answer of headers only. */
    public static ApiResponse nothing() {
        return new ApiResponse(204, "", new byte[0], null);
    }

    public static ApiResponse stream(Stream stream) {
        return new ApiResponse(200, "text/event-stream", new byte[0], stream);
    }

    /** Makes an answer whose bytes are sent as they are produced. */
    public static ApiResponse download(Stream stream) {
        return new ApiResponse(200, "application/octet-stream", new byte[0], stream);
    }

    /** Makes the answer for a client that has the current version already. */
    public static ApiResponse notModified() {
        return new ApiResponse(304, "", new byte[0], null);
    }

    public static ApiResponse problem(Problem problem) {
        ApiResponse response = new ApiResponse(problem.status(), PROBLEM, Json.bytes(problem), null);
        if (problem.status() == 401 || problem.type().equals(ProblemKind.ROLE.type())) {
            return response.with("WWW-Authenticate", TokenAuthenticator.challenge(problem));
        }
        return switch (problem.status()) {
            case 415 -> response.with("Accept-Encoding", "identity");
            case 429 -> response.with("Retry-After", "1");
            default -> response;
        };
    }

    /** Returns whether the agent failed to answer. A document about an agent that is not ready is an answer, even with a 503. */
    boolean failed() {
        return status >= 500 && type.equals(PROBLEM);
    }

    /** Returns this answer for a request that wrote an entry. */
    public ApiResponse wrote(Entry entry) {
        written = Version.text(entry.version());
        return this;
    }

    /** Returns this answer for a request that wrote several entries. */
    public ApiResponse wrote(List<String> labels) {
        keys = labels;
        return this;
    }

    public ApiResponse with(String name, String value) {
        headers.put(name, value);
        return this;
    }
}
