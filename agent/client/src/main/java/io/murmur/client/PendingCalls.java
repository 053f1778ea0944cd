package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.CallChannel.Target;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls on one channel that await their responses. The channel closes when it is idle, so a client need not. */
final class PendingCalls {
    private static final Map<Target, PendingCalls> OPEN = new ConcurrentHashMap<>();

    private final Target target;
    private final CallChannel channel;
    private final Map<Long, Call> pending = new HashMap<>();
    private long lastId;
    private long lastIdAtHeartbeat = -1;
    private boolean closed;
    private boolean retired;

    /** Completes with a call's last frame, or fails if the connection does. Cancelling it cancels the call. */
    final class Call extends CompletableFuture<Frame> {
        private final long id;
        private final @Nullable Consumer<Frame> parts;

        private Call(long id, @Nullable Consumer<Frame> parts) {
            this.id = id;
            this.parts = parts;
        }

        void credit(int cost) {
            channel.send(CallChannel.CREDIT, id, new byte[0], Integer.toString(cost));
        }

        /** Keeps new calls off its channel, which closes when the last one has ended. */
        void retireChannel() {
            retire();
        }

        @Override
        public boolean cancel(boolean interrupts) {
            if (find(id, true) != null) {
                channel.send(CallChannel.CANCEL, id, new byte[0]);
            }
            return super.cancel(interrupts);
        }
    }

    private PendingCalls(AgentRequests agent) {
        target = agent.target();
        channel = CallChannel.open(agent, "/v1/call-channels");
        Thread.ofPlatform().daemon().name("murmur-calls-in").start(this::read);
    }

    /** @param parts takes those of a stream, and must not block; null for a joined response */
    static Call send(AgentRequests agent, String[] texts, byte[] body, @Nullable Consumer<Frame> parts) {
        while (true) {
            PendingCalls calls = OPEN.computeIfAbsent(agent.target(), target -> new PendingCalls(agent));
            Call result = calls.trySend(texts, body, parts);
            if (result != null) {
                return result;
            }
            OPEN.remove(calls.target, calls);
        }
    }

    private synchronized @Nullable Call trySend(String[] texts, byte[] body, @Nullable Consumer<Frame> parts) {
        if (closed || retired) {
            return null;
        }
        long id = ++lastId;
        Call result = new Call(id, parts);
        pending.put(id, result);
        channel.send(parts == null ? CallChannel.CALL : CallChannel.STREAM, id, body, texts);
        return result;
    }

    private synchronized @Nullable Call find(long id, boolean ends) {
        Call call = ends ? pending.remove(id) : pending.get(id);
        closeIfDrained();
        return call;
    }

    private synchronized void retire() {
        retired = true;
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (retired && pending.isEmpty()) {
            channel.close();
        }
    }

    private void read() {
        try (channel) {
            for (Frame frame = channel.read(); !closesIfIdle(frame); frame = channel.read()) {
                boolean ends = frame.kind() != CallChannel.PART;
                Call call = find(frame.id(), ends);
                if (call != null && ends) {
                    call.complete(frame);
                } else if (call != null && call.parts != null) {
                    call.parts.accept(frame);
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
