package io.murmur.client;

import io.murmur.client.common.Value;
import io.murmur.client.internal.Deadline;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Spliterators;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Makes many calls on the thread that reads their responses. */
final class MappedCalls extends Spliterators.AbstractSpliterator<CallResponse> {
    /** Half of what the smallest agent takes. */
    private static final int OPEN_BYTES_MAX = 4 << 20;

    /** Bounds the responses that wait behind a slow call. */
    private static final int HELD_BYTES_MAX = 64 << 20;

    /** What a call is counted as besides a body. */
    private static final int CALL_BYTES = 1_024;

    private final Queue<Sent> unread = new LinkedBlockingQueue<>();
    private final BlockingQueue<Sent> ended = new LinkedBlockingQueue<>();
    private final SwarmCalls calls;
    private final String service;
    private final Iterator<Value> bodies;
    private final int openMax;
    private int open;
    private long openBytes;
    private long heldBytes;
    private boolean failed;
    private volatile boolean cancelled;

    private record Sent(CompletableFuture<CallChannel.Frame> call, Deadline deadline, int bytes) {
        boolean succeeded() {
            return !call.isCompletedExceptionally() && call.join().kind() == CallChannel.RESPONSE;
        }

        int responseBytes() {
            return succeeded() ? CALL_BYTES + call.join().body().length : 0;
        }
    }

    MappedCalls(SwarmCalls calls, String service, Iterator<Value> bodies, int openMax) {
        super(Long.MAX_VALUE, ORDERED);
        this.calls = calls;
        this.service = service;
        this.bodies = bodies;
        this.openMax = openMax;
    }

    @Override
    public boolean tryAdvance(Consumer<? super CallResponse> reader) {
        try {
            // While the reader is the slower side, nothing runs far ahead of it.
            while (unread.size() < openMax && !ended.isEmpty()) {
                onEnded(ended.remove());
            }
            sendMore();
            while (unread.isEmpty() ? open > 0 : !unread.element().call.isDone()) {
                onEnded(calls.take(ended, unread.isEmpty() ? calls.deadline() : unread.element().deadline));
                sendMore();
            }
            Sent first = unread.poll();
            if (first != null) {
                heldBytes -= first.responseBytes();
                reader.accept(calls.response(first.call, first.deadline));
            }
            return first != null;
        } catch (RuntimeException e) {
            cancel();
            throw e;
        }
    }

    private void onEnded(Sent sent) {
        open--;
        openBytes -= sent.bytes;
        heldBytes += sent.responseBytes();
        failed |= !sent.succeeded();
    }

    private void sendMore() {
        while (!cancelled
                && !failed
                && open < openMax
                && openBytes < OPEN_BYTES_MAX
                && heldBytes < HELD_BYTES_MAX
                && bodies.hasNext()) {
            byte[] body = bodies.next().bytes();
            Deadline deadline = calls.deadline();
            Sent sent = new Sent(calls.send(service, body, deadline, null), deadline, CALL_BYTES + body.length);
            open++;
            openBytes += sent.bytes;
            unread.add(sent);
            var unused = sent.call.whenComplete((frame, failure) -> ended.add(sent));
        }
        if (cancelled) {
            throw new CancellationException("the calls are cancelled");
        }
    }

    void cancel() {
        cancelled = true;
        // Newest first, or the waiting calls would take the places of the running ones.
        List.copyOf(unread).reversed().forEach(sent -> sent.call.cancel(false));
    }
}
