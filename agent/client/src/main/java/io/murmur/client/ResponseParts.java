package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Deadline;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.Spliterators;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Reads a streamed response. Credit bounds its queue, so the connection's reader never waits for it. */
final class ResponseParts extends Spliterators.AbstractSpliterator<Value> {
    private final BlockingQueue<Optional<Frame>> parts = new LinkedBlockingQueue<>();
    private final SwarmCalls calls;
    private final Deadline deadline;
    private final OutgoingCall call;
    private int owedCredit;

    ResponseParts(SwarmCalls calls, String service, byte[] body) {
        super(Long.MAX_VALUE, ORDERED);
        this.calls = calls;
        deadline = calls.deadline();
        call = calls.send(service, body, deadline, part -> parts.add(Optional.of(part)));
        var unused = call.whenComplete((frame, failure) -> parts.add(Optional.empty()));
    }

    @Override
    public boolean tryAdvance(Consumer<? super Value> reader) {
        try {
            ByteArrayOutputStream joined = new ByteArrayOutputStream();
            Optional<Frame> part;
            do {
                part = calls.take(parts, deadline);
                if (part.isEmpty()) {
                    parts.add(part); // a further read ends in the same way
                    calls.response(call, deadline);
                    return false;
                }
                owedCredit += part.get().body().length + CallChannel.PART_COST;
                if (owedCredit >= CallChannel.WINDOW / 2) {
                    call.credit(owedCredit);
                    owedCredit = 0;
                }
                joined.writeBytes(part.get().body());
            } while (!part.get().texts().isEmpty() && joined.size() < CallChannel.BODY_BYTES_MAX);
            reader.accept(Value.of(joined.toByteArray()));
            return true;
        } catch (RuntimeException e) {
            cancel();
            throw e;
        }
    }

    void cancel() {
        call.cancel(false);
    }
}
