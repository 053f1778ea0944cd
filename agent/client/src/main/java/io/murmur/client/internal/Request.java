package io.murmur.client.internal;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An immutable request to the agent. A GET has no effect, and other methods are not idempotent unless declared so. */
public final class Request {
    /** The longest {@code wait} that an agent accepts. */
    private static final Duration WAIT_MAX = Duration.ofHours(1);

    /** What a request changes, which determines when it may be retried. */
    public enum Effect {
        /** Nothing that the caller needs to know about if the request fails. */
        NONE,
        /** Applying it twice is like applying it once. */
        IDEMPOTENT,
        /** It has an id, and the agent counts it once if each retry states its {@code age}. */
        COUNTED,
        /** It must be applied at most once. */
        ONCE
    }

    private final String method;
    private String target;
    private Effect effect;
    private byte[] body = new byte[0];
    private Map<String, String> headers = Map.of();
    private List<String> tolerated = List.of();
    private Duration within = Duration.ZERO;
    private @Nullable Deadline wait;
    private @Nullable Deadline outage;
    private int retriesMax = Integer.MAX_VALUE;

    private Request(String method, String target) {
        this.method = method;
        this.target = target;
        this.effect = method.equals("GET") ? Effect.NONE : Effect.ONCE;
    }

    /** Returns a GET of a path below {@code /v1}, whose segments are not yet encoded. */
    public static Request get(String... segments) {
        return new Request("GET", path(segments));
    }

    /** Returns a PUT. */
    public static Request put(String... segments) {
        return new Request("PUT", path(segments));
    }

    /** Returns a POST. */
    public static Request post(String... segments) {
        return new Request("POST", path(segments));
    }

    /** Returns a DELETE. */
    public static Request delete(String... segments) {
        return new Request("DELETE", path(segments));
    }

    private static String path(String... segments) {
        if (List.of(segments).contains("")) {
            throw new IllegalArgumentException("a name, key or id must not be empty");
        }
        return Stream.of(segments).map(Request::urlEncode).collect(Collectors.joining("/", "/v1/", ""));
    }

    /**
     * URL-encodes a key or a parameter.
     *
     * @throws IllegalArgumentException if the text has an unpaired surrogate, which encoding would silently replace
     */
    public static String urlEncode(String text) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the text contains an unpaired surrogate");
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Request copy(Consumer<Request> change) {
        Request copy = new Request(method, target);
        copy.effect = effect;
        copy.body = body;
        copy.headers = headers;
        copy.tolerated = tolerated;
        copy.within = within;
        copy.wait = wait;
        copy.outage = outage;
        copy.retriesMax = retriesMax;
        change.accept(copy);
        return copy;
    }

    /** Adds a parameter, unless its value is empty. */
    public Request with(String name, String value) {
        String parameter = (target.contains("?") ? "&" : "?") + name + "=" + urlEncode(value);
        return value.isEmpty() ? this : copy(next -> next.target += parameter);
    }

    /** Adds tag conditions. */
    public Request where(List<String> conditions) {
        Request request = this;
        for (String condition : conditions) {
            if (condition.isEmpty()) {
                throw new IllegalArgumentException("a condition must not be empty");
            }
            request = request.with("where", condition);
        }
        return request;
    }

    /** Adds the parameter {@code within}, and extends the timeout by it. */
    public Request within(Duration duration) {
        return with("within", Json.text(duration)).copy(next -> next.within = duration);
    }

    /** Adds the parameter {@code wait}. Each attempt waits for the time that is left, up to an hour. */
    public Request waitingUntil(Deadline deadline) {
        return retryingUntil(deadline).copy(next -> next.wait = deadline);
    }

    /** Extends the retries beyond the request's timeout, until a deadline. */
    public Request retryingUntil(Deadline deadline) {
        return copy(next -> next.outage = deadline);
    }

    /** Limits the retries to about a second, for a request that is sent again anyway or that a TTL replaces. */
    public Request retryingBriefly() {
        return copy(next -> next.retriesMax = 3);
    }

    /** Returns whether another attempt may follow this number of retries. */
    public boolean mayRetry(int retries, Deadline timeout) {
        return retries < retriesMax && !(timeout.hasPassed() && (outage == null || outage.hasPassed()));
    }

    /** Sets the request's one header. */
    public Request withHeader(String name, String value) {
        return copy(next -> next.headers = Map.of(name, value));
    }

    /** Sets the body. */
    public Request withBody(byte[] bytes) {
        return copy(next -> next.body = bytes);
    }

    /** Sets the body to a text or a JSON document. */
    public Request withBody(String text) {
        return withBody(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Declares the effect. */
    public Request withEffect(Effect declared) {
        return copy(next -> next.effect = declared);
    }

    /** Declares that the request may be applied twice. */
    public Request idempotent() {
        return withEffect(Effect.IDEMPOTENT);
    }

    /** Declares that problems of these kinds are results rather than failures. */
    public Request tolerating(String... kinds) {
        return copy(next -> next.tolerated = List.of(kinds));
    }

    /** Returns the HTTP method. */
    public String method() {
        return method;
    }

    /** Returns the path and query string of an attempt that starts now. */
    public String target() {
        return wait == null ? target : with("wait", Json.text(waitLeft())).target;
    }

    /** Returns how long the agent may block an attempt that starts now. */
    public Duration delay() {
        return within.plus(waitLeft());
    }

    private Duration waitLeft() {
        return wait == null ? Duration.ZERO : Collections.min(List.of(wait.left(), WAIT_MAX));
    }

    /** Returns the headers. */
    public Map<String, String> headers() {
        return headers;
    }

    /** Returns the body. */
    public byte[] body() {
        return body;
    }

    /** Returns the effect. */
    public Effect effect() {
        return effect;
    }

    /** Returns whether a problem of this kind is a result. */
    public boolean tolerates(String kind) {
        return tolerated.contains(kind);
    }
}
