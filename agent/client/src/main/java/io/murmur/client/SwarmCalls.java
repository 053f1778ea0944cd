package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.TraceHeaders;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Calls the workers of other agents, and serves calls from this program. Immutable and thread-safe. */
public final class SwarmCalls {
    /** How long after the deadline the agent's own report of it may arrive. */
    private static final Duration GRACE = Duration.ofMillis(500);

    private static final int QUERY_LENGTH_MAX = 8_192;

    private final AgentRequests agent;
    private final String selection;
    private final Duration timeout;
    private final boolean idempotent;

    /** Runs calls. An exception fails the call with its message. An interrupt means that the call is cancelled. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the response, of up to 1 MiB. */
        Value handle(IncomingCall call) throws Exception;
    }

    SwarmCalls(AgentRequests agent, String selection, Duration timeout, boolean idempotent) {
        this.agent = agent;
        this.selection = selection;
        this.timeout = timeout;
        this.idempotent = idempotent;
    }

    /** Returns a view that calls only the agent with this name or id. */
    public SwarmCalls atAgent(String nameOrId) {
        return with("agent", nameOrId);
    }

    /** Returns a view that calls only instances that also meet a tag condition, such as {@code skills=search}. */
    public SwarmCalls where(String condition) {
        return with("where", condition);
    }

    private SwarmCalls with(String name, String value) {
        if (value.isEmpty()) {
            throw new IllegalArgumentException(name + " must not be empty");
        }
        return new SwarmCalls(agent, selection + "&" + name + "=" + Request.urlEncode(value), timeout, idempotent);
    }

    /** Returns a view whose calls are cancelled after this time: a minute by default, and at most an hour. */
    public SwarmCalls withTimeout(Duration changed) {
        return new SwarmCalls(agent, selection, changed, idempotent);
    }

    /** Returns a view whose calls go to another instance if their callee dies, although they may have run. */
    public SwarmCalls idempotent() {
        return new SwarmCalls(agent, selection, timeout, true);
    }

    /** Makes a call with a string as UTF-8. */
    public CallResponse call(String service, String body) {
        return call(service, body.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Makes a call, and waits for its response. An interrupt cancels it.
     *
     * @param service may be empty with {@link #atAgent}, if that agent serves only one
     * @param body up to 1 MiB
     * @throws OutcomeUnknownException if the callee or this program's agent was lost, and the call may have run
     * @throws MurmurException otherwise; {@link MurmurException#mayHaveBeenApplied} is false if it did not start
     */
    public CallResponse call(String service, byte[] body) {
        if (body.length > CallChannel.BODY_BYTES_MAX) {
            throw new MurmurException(
                    "body-size", 413, "a call has at most 1 MiB, not " + body.length + " bytes", null);
        }
        String query = "service=" + Request.urlEncode(service) + selection + (idempotent ? "&idempotent=true" : "");
        if (query.length() > QUERY_LENGTH_MAX) {
            throw new IllegalArgumentException("the service and the conditions are too long");
        }
        Deadline deadline = Deadline.after(timeout);
        String traceparent = agent.trace().getOrDefault(TraceHeaders.PARENT, "");
        CompletableFuture<Frame> result = agent.retrying(timeout, () -> {
            long leftMillis = Math.min(timeout.toMillis(), deadline.left().toMillis() + 1);
            return PendingCalls.send(agent, query + "&timeout=" + leftMillis + "ms", traceparent, body.clone());
        });
        Frame response = await(result, deadline);
        if (response.kind() == CallChannel.RESPONSE) {
            return new CallResponse(
                    Value.of(response.body()),
                    response.texts().get(0),
                    response.texts().get(1));
        }
        MurmurException failure = agent.error(0, response.body());
        throw failure.kind().equals("outcome-unknown") ? new OutcomeUnknownException(failure) : failure;
    }

    private Frame await(CompletableFuture<Frame> result, Deadline deadline) {
        try {
            return result.get(deadline.left().plus(GRACE).toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new OutcomeUnknownException(agent.unreachable(new IOException(e.getCause())));
        } catch (TimeoutException e) {
            result.cancel(false);
            throw new OutcomeUnknownException(agent.unreachable(new HttpTimeoutException("request timed out")));
        } catch (InterruptedException e) {
            result.cancel(false);
            throw MurmurException.interrupted(e);
        }
    }

    /** Serves one call at a time, as an instance without tags of its own. */
    public CallWorker serve(String service, Handler handler) {
        return serve(service, Map.of(), 1, handler);
    }

    /**
     * Serves calls in the background, each on a virtual thread. The worker is an instance of the service until it is
     * closed or this program ends, and returns by itself when the agent has restarted.
     *
     * @param tags the instance's, such as {@code skills} with {@code search,code}
     * @param concurrency how many calls it takes at once, up to 1,024; further ones go to other instances
     */
    public CallWorker serve(String service, Map<String, String> tags, int concurrency, Handler handler) {
        if (service.isEmpty()) {
            throw new IllegalArgumentException("a service needs a name");
        }
        Request request =
                Request.post("call-channels").with("serve", service).with("concurrency", Integer.toString(concurrency));
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            request = request.with("tag", tag.getKey() + "=" + tag.getValue());
        }
        return new CallWorker(agent.untraced(), request.target(), concurrency, handler);
    }
}
