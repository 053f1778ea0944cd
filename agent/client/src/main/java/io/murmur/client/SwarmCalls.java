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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Calls the workers of other agents, and serves calls from this program. Immutable and thread-safe. */
public final class SwarmCalls {
    /** How long after the deadline the agent's own report of it may arrive. */
    private static final Duration GRACE = Duration.ofMillis(500);

    private static final int QUERY_LENGTH_MAX = 8_192;

    private final AgentRequests agent;
    private final String selection;
    private final @Nullable Duration timeout;

    /** Runs calls. An exception fails the call with its message. An interrupt means that the call is cancelled. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the response, of up to 1 MiB. */
        Value handle(IncomingCall call) throws Exception;
    }

    /** Runs calls as a {@link Handler} does, and responds in parts. */
    @FunctionalInterface
    public interface StreamHandler {
        /** Sends the parts. The response is complete when this returns. */
        void handle(IncomingCall call, Parts parts) throws Exception;
    }

    /** Takes the parts of one response, from one thread at a time. */
    public interface Parts {
        /** Sends up to 1 MiB. Blocks while the reader is behind, and throws once the call is cancelled or has ended. */
        void send(Value part) throws InterruptedException;
    }

    SwarmCalls(AgentRequests agent, String selection, @Nullable Duration timeout) {
        this.agent = agent;
        this.selection = selection;
        this.timeout = timeout;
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
        return new SwarmCalls(agent, selection + "&" + name + "=" + Request.urlEncode(value), timeout);
    }

    /** Returns a view whose calls are cancelled after this time: a minute by default, and at most an hour. */
    public SwarmCalls withTimeout(Duration changed) {
        return new SwarmCalls(agent, selection, changed);
    }

    /** Returns a view whose calls go to another instance if their callee dies, although they may have run. */
    public SwarmCalls idempotent() {
        return with("idempotent", "true");
    }

    /** Returns a view whose calls wait for a worker with a free place, within their timeout. */
    public SwarmCalls waiting() {
        return with("wait", "true");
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
        Deadline deadline = deadline();
        return response(send(service, body, deadline, null), deadline);
    }

    /** Streams the response to a string as UTF-8. */
    public Stream<Value> stream(String service, String body) {
        return stream(service, body.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Makes a call, and returns the parts of its response as they arrive. Closing the stream cancels the call. If the
     * call fails, reading throws as {@link #call} does, after the parts that have arrived.
     */
    public Stream<Value> stream(String service, byte[] body) {
        ResponseParts parts = new ResponseParts(this, service, body);
        return StreamSupport.stream(parts, false).onClose(parts::cancel);
    }

    /** Maps with up to 256 open calls. */
    public Stream<CallResponse> map(String service, Stream<Value> bodies) {
        return map(service, bodies, 256);
    }

    /**
     * Makes a {@link #waiting} call for each body while the result is read, and returns the responses in order. Each has
     * an hour by default. A failed call throws in its turn. That cancels the others, as does closing the stream.
     *
     * @param openMax how many calls run or wait at once
     */
    public Stream<CallResponse> map(String service, Stream<Value> bodies, int openMax) {
        if (openMax < 1) {
            throw new IllegalArgumentException("openMax must be at least 1, not " + openMax);
        }
        SwarmCalls view = waiting().withTimeout(timeout == null ? Duration.ofHours(1) : timeout);
        MappedCalls calls = new MappedCalls(view, service, bodies.iterator(), openMax);
        return StreamSupport.stream(calls, false).onClose(calls::cancel).onClose(bodies::close);
    }

    Deadline deadline() {
        return Deadline.after(timeout == null ? Duration.ofMinutes(1) : timeout);
    }

    OutgoingCall send(String service, byte[] body, Deadline deadline, @Nullable Consumer<Frame> parts) {
        if (body.length > CallChannel.BODY_BYTES_MAX) {
            throw new MurmurException(
                    "body-size", 413, "a call has at most 1 MiB, not " + body.length + " bytes", null);
        }
        String query = "service=" + Request.urlEncode(service) + selection;
        if (query.length() > QUERY_LENGTH_MAX) {
            throw new IllegalArgumentException("the service and the conditions are too long");
        }
        Map<String, String> trace = agent.trace();
        byte[] copy = body.clone();
        return new OutgoingCall(agent, deadline, () -> {
            long leftMillis =
                    Math.min(deadline.timeout().toMillis(), deadline.left().toMillis() + 1);
            String[] texts = {
                query + "&timeout=" + leftMillis + "ms",
                trace.getOrDefault(TraceHeaders.PARENT, ""),
                trace.getOrDefault(TraceHeaders.STATE, ""),
                trace.getOrDefault(TraceHeaders.BAGGAGE, "")
            };
            return PendingCalls.send(agent, texts, copy, parts);
        });
    }

    CallResponse response(CompletableFuture<Frame> result, Deadline deadline) {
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
            throw timedOut();
        } catch (InterruptedException e) {
            result.cancel(false);
            throw MurmurException.interrupted(e);
        }
    }

    /** Waits for progress of a call with this deadline. */
    <T> T take(BlockingQueue<T> queue, Deadline deadline) {
        try {
            T next = queue.poll(deadline.left().plus(GRACE).toNanos(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw timedOut();
            }
            return next;
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }

    private MurmurException timedOut() {
        return new OutcomeUnknownException(agent.unreachable(new HttpTimeoutException("request timed out")));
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
        return new CallWorker(agent.untraced(), path(service, tags, concurrency), concurrency, parts -> handler);
    }

    /** Serves calls as {@link #serve} does, with responses in parts. A caller that does not stream gets them joined. */
    public CallWorker serveStream(String service, Map<String, String> tags, int concurrency, StreamHandler handler) {
        return new CallWorker(agent.untraced(), path(service, tags, concurrency), concurrency, parts -> call -> {
            handler.handle(call, parts);
            return Value.of("");
        });
    }

    private static String path(String service, Map<String, String> tags, int concurrency) {
        if (service.isEmpty()) {
            throw new IllegalArgumentException("a service needs a name");
        }
        Request request =
                Request.post("call-channels").with("serve", service).with("concurrency", Integer.toString(concurrency));
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            request = request.with("tag", tag.getKey() + "=" + tag.getValue());
        }
        return request.target();
    }
}
