package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import io.murmur.telemetry.trace.TraceIds;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** The trace of one command's requests. Thread-safe. */
public final class CommandTrace {

    /** Covers the search for agents, their responses, and the wait for a write. */
    public static final Duration FETCH_WAIT = Duration.ofSeconds(10);

    // the flags of W3C Trace Context
    private static final int SAMPLED = 1;
    private static final int RANDOM = 2;

    private final Map<String, String> headers;
    private final AtomicInteger responses = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile String refusal = "";

    private CommandTrace(Map<String, String> headers) {
        this.headers = Map.copyOf(headers);
    }

    /** Continues the trace in an environment's {@code TRACEPARENT}, sampled or not, or else starts one. */
    public static CommandTrace start(Map<String, String> environment) {
        Map<String, String> headers = new HashMap<>(TraceVariables.headers(environment));
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String fresh = "00-" + TraceIds.ofCommand(random.nextLong()) + "-" + Encodings.hex(random.nextLong() | 1);
        String parent = headers.getOrDefault("traceparent", fresh + "-00");
        int flags = HexFormat.fromHexDigits(parent, fresh.length() + 1, fresh.length() + 3);
        headers.put("traceparent", "00" + parent.substring(2, fresh.length()) + "-0" + (SAMPLED | (flags & RANDOM)));
        return new CommandTrace(headers);
    }

    public String id() {
        return Objects.requireNonNull(headers.get("traceparent")).substring(3, 35);
    }

    /** Returns the headers that put a request in this trace. */
    public Map<String, String> headers() {
        return headers;
    }

    /** @param reason why the agent has not traced the request; empty if it has */
    void onResponse(String reason) {
        responses.incrementAndGet();
        if (!reason.isEmpty()) {
            refusal = reason;
            refusals.incrementAndGet();
        }
    }

    /** Returns whether an agent has responded to a request of this trace. */
    boolean hasResponses() {
        return responses.get() > 0;
    }

    /** Fetches and prints the trace, or one line that says why it cannot. Never fails, so the exit code stands. */
    public void print(Client client, PrintWriter out) {
        if (refusals.get() > 0) {
            out.println("murmur: the agent did not trace "
                    + (responses.get() == 1 ? "the request" : refusals + " of " + responses + " requests")
                    + ", because of telemetry." + (refusal.equals("limited") ? "followsPerSecond" : "followShare"));
            if (refusals.get() == responses.get()) {
                return;
            }
        }
        try {
            String response = get(client, "/" + id() + "/waterfall?settle=true");
            WaterfallText.print(Json.read(response, WaterfallDocument.class), out);
        } catch (Failure | JsonException e) {
            out.println("murmur: cannot show the trace " + id() + ": " + e.getMessage());
        }
    }

    /** Requests a path below the route of traces. The request joins no trace, because it would distort that. */
    public static String get(Client client, String path) {
        return client.tracedBy(new CommandTrace(Map.of())).get("/v1/traces" + path, FETCH_WAIT);
    }
}
