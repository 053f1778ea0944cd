package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.PendingParts;
import io.murmur.protocol.call.StreamPart;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.feature.call.CallDocuments.CallEndDocument;
import io.murmur.sidecar.feature.call.CallDocuments.PartDocument;
import io.murmur.sidecar.feature.call.OpenCalls.Response;
import io.murmur.telemetry.FeatureSignals;
import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Makes a call, and delivers its response as server-sent events, no faster than the client reads them. */
final class ResponseEvents implements ApiResponse.Stream {
    private final Queue<StreamPart> parts = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CallProgress call;
    private final long heartbeatNanos;
    private final Runnable onClose;
    private volatile Runnable wake = () -> begun.complete(true);
    private int owedCredit;
    private boolean ended;

    ResponseEvents(OpenCalls calls, CallSpec spec, FeatureSignals cause, long heartbeatNanos, Runnable onClose)
            throws ApiException {
        this.heartbeatNanos = heartbeatNanos;
        this.onClose = onClose;
        this.call = calls.call(spec, cause, part -> {
            parts.add(part);
            wake.run();
        });
        var _ = call.result.whenComplete((_, _) -> wake.run());
    }

    /** Waits for the first part, so that an early failure has its status. Clients do not wait long for headers. */
    ApiResponse awaitResponse(ApiRequest request) {
        var _ = request.disconnected().thenRun(() -> call.result.cancel(false));
        var _ = begun.completeOnTimeout(false, heartbeatNanos, TimeUnit.NANOSECONDS)
                .join();
        if (call.result.state() == Future.State.FAILED && parts.isEmpty()) {
            discard();
            return ApiResponse.failedCall(OpenCalls.problem(call.result.exceptionNow()));
        }
        return ApiResponse.stream(this);
    }

    @Override
    public ChangeStream start(Channel channel) {
        EventStream stream = new EventStream(channel);
        wake = stream.coalescing(() -> write(stream));
        stream.start(heartbeatNanos, this::discard);
        // A client that has stopped reading cannot be sent the error.
        var timeout = channel.eventLoop()
                .schedule(
                        () -> {
                            var _ = channel.close();
                        },
                        call.leftNanos() + heartbeatNanos,
                        TimeUnit.NANOSECONDS);
        var _ = channel.closeFuture().addListener(_ -> timeout.cancel(false));
        wake.run();
        return wake::run;
    }

    private void write(EventStream stream) {
        Future.State state = call.result.state(); // first, because all parts precede the result
        while (stream.isWritable() && !parts.isEmpty()) {
            StreamPart part = parts.remove();
            owedCredit += part.cost();
            stream.send("part", PartDocument.of(part));
        }
        stream.flush();
        if (owedCredit >= PendingParts.WINDOW / 2 && stream.isWritable()) {
            call.consume(owedCredit);
            owedCredit = 0;
        }
        if (state != Future.State.RUNNING && parts.isEmpty() && !ended) {
            ended = true;
            if (state == Future.State.SUCCESS) {
                Response response = call.result.resultNow();
                stream.send("end", new CallEndDocument(Encodings.hex(response.agent()), response.agentName()));
            } else if (state == Future.State.FAILED) {
                stream.send("error", OpenCalls.problem(call.result.exceptionNow()));
            }
            stream.end();
        }
    }

    @Override
    public boolean isWatch() {
        return false;
    }

    @Override
    public void discard() {
        call.result.cancel(false);
        onClose.run();
    }
}
