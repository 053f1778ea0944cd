package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.UnreadOutput;
import io.murmur.sidecar.feature.call.CallDocuments.CancelledCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.call.Workers.Attachment;
import io.netty.channel.Channel;
import java.util.function.Supplier;

/** Delivers a worker's calls as server-sent events. */
record WorkerStream(Attachment attachment, long heartbeatNanos) implements ApiResponse.Stream {
    static final String DISCONNECTED = "its worker disconnected";

    static long clockMillis() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public ChangeStream start(Channel channel) {
        EventStream stream = new EventStream(channel);
        attachment.start(new Events(stream, attachment.id()));
        stream.start(heartbeatNanos, this::discard);
        stream.send("ready", new WorkerDocument(Encodings.hex(attachment.id()), clockMillis()));
        stream.flush();
        return () -> {};
    }

    @Override
    public void discard() {
        if (!attachment.framed) { // otherwise a channel has taken over
            attachment.close(DISCONNECTED);
        }
    }

    private record Events(EventStream stream, long id) implements Worker {
        @Override
        public boolean offer(Received call) {
            boolean reads = !UnreadOutput.isBehind(stream.channel());
            if (reads) {
                long nowMillis = clockMillis();
                send("call", () -> IncomingCallDocument.of(call, nowMillis));
            }
            return reads;
        }

        @Override
        public void cancel(long call) {
            send("cancel", () -> new CancelledCallDocument(Encodings.hex(call)));
        }

        @Override
        public void move() {
            send("move", () -> new WorkerDocument(Encodings.hex(id), clockMillis()));
        }

        @Override
        public void drained() {
            stream.channel().eventLoop().execute(stream::end);
        }

        private void send(String event, Supplier<Object> document) {
            stream.channel().eventLoop().execute(() -> {
                stream.send(event, document.get());
                stream.flush();
            });
        }
    }
}
