package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.CallChannel.Target;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The calls on one channel that await their responses. The channel closes when it is idle, so a client need not. */
final class PendingCalls {
    private static final Map<Target, PendingCalls> OPEN = new ConcurrentHashMap<>();

    private final Target target;
    private final CallChannel channel;
    private final Map<Long, CompletableFuture<Frame>> pending = new HashMap<>();
    private long lastId;
    private long lastIdAtHeartbeat = -1;
    private boolean closed;

    private PendingCalls(AgentRequests agent) {
        target = agent.target();
        channel = CallChannel.open(agent, "/v1/call-channels");
        Thread.ofPlatform().daemon().name("murmur-calls-in").start(this::read);
    }

    /** Sends a call. The result fails if the connection does. Cancelling it cancels the call. */
    static CompletableFuture<Frame> send(AgentRequests agent, String query, String traceparent, byte[] body) {
        while (true) {
            PendingCalls calls = OPEN.computeIfAbsent(agent.target(), target -> new PendingCalls(agent));
            CompletableFuture<Frame> result = calls.trySend(query, traceparent, body);
            if (result != null) {
                return result;
            }
            OPEN.remove(calls.target, calls);
        }
    }

    private synchronized @Nullable CompletableFuture<Frame> trySend(String query, String traceparent, byte[] body) {
        if (closed) {
            return null;
        }
        long id = ++lastId;
        CompletableFuture<Frame> result = new CompletableFuture<>() {
            @Override
            public boolean cancel(boolean interrupts) {
                if (remove(id) != null) {
                    channel.send(CallChannel.CANCEL, id, new byte[0]);
                }
                return super.cancel(interrupts);
            }
        };
        pending.put(id, result);
        channel.send(CallChannel.CALL, id, body, query, traceparent);
        return result;
    }

    private synchronized @Nullable CompletableFuture<Frame> remove(long id) {
        return pending.remove(id);
    }

    private void read() {
        try (channel) {
            for (Frame frame = channel.read(); !closesIfIdle(frame); frame = channel.read()) {
                CompletableFuture<Frame> result = remove(frame.id());
                if (result != null) {
                    result.complete(frame);
                }
            }
        } catch (IOException e) {
            failAll(e);
        }
        OPEN.remove(target, this);
    }

    private synchronized boolean closesIfIdle(Frame frame) {
        if (frame.kind() == CallChannel.READY) {
            closed = pending.isEmpty() && lastId == lastIdAtHeartbeat;
            lastIdAtHeartbeat = lastId;
        }
        return closed;
    }

    private synchronized void failAll(IOException cause) {
        closed = true;
        pending.values().forEach(result -> result.completeExceptionally(cause));
        pending.clear();
    }
}
