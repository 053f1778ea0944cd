package io.murmur.telemetry.export;

import io.murmur.telemetry.export.ExportListener.Cause;
import io.murmur.telemetry.export.ExportListener.Destination;
import io.murmur.telemetry.export.ExportListener.Failure;
import io.murmur.telemetry.export.ExportListener.Kind;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the exports of one signal to one endpoint, and reports each outcome. Spans and log records can be rare, so
 * after a failure it sends empty exports to learn when the receiver has recovered.
 *
 * @param <R> the protocol's response
 */
final class Delivery<R> {
    private static final Duration PROBE_UNANSWERED = Duration.ofSeconds(2);
    /** Longer, because a receiver can accept an empty export and still reject real ones. */
    private static final Duration PROBE_REJECTED = Duration.ofMinutes(1);

    private static final MessageWriter EMPTY = new MessageWriter() {
        @Override
        public void writeMessage(OutputStream output) {}

        @Override
        public int getContentLength() {
            return 0;
        }
    };

    private final Sender<R> sender;
    private final Function<R, Response> reader;
    /** Follows an error that a receiver of another protocol may have caused. */
    private final String mismatch;

    private final Endpoint endpoint;
    private final Duration timeout;
    private final ExportListener listener;
    /** Counts exports, so that a probe can detect that a later one has replaced it. */
    private final AtomicLong exports = new AtomicLong();

    private volatile boolean closed;

    /** The SDK's sender for a protocol. */
    interface Sender<R> {
        void send(MessageWriter message, Consumer<R> onResponse, Consumer<Throwable> onError);
    }

    /**
     * A response in either protocol.
     *
     * @param error null for a success
     */
    record Response(@Nullable Cause error, String status, PartialSuccess partial) {}

    Delivery(
            Sender<R> sender,
            Function<R, Response> reader,
            String mismatch,
            Endpoint endpoint,
            Duration timeout,
            ExportListener listener) {
        this.sender = sender;
        this.reader = reader;
        this.mismatch = mismatch;
        this.endpoint = endpoint;
        this.timeout = timeout;
        this.listener = listener;
    }

    void send(MessageWriter message, Consumer<R> onResponse, Consumer<Throwable> onError) {
        send(message, Batch.CURRENT.get(), exports.incrementAndGet(), onResponse, onError);
    }

    private void send(
            MessageWriter message, Batch batch, long export, Consumer<R> onResponse, Consumer<Throwable> onError) {
        long startNanos = System.nanoTime();
        Consumer<Throwable> failed = error -> {
            report(batch, export, new Failure(Cause.UNANSWERED, describe(error), batch.size()));
            onError.accept(error);
        };
        Consumer<R> answered = raw -> {
            Response response = reader.apply(raw);
            boolean late = Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0;
            if (late && response.error() == null) { // the SDK takes a body that never ends for an empty one
                failed.accept(new InterruptedIOException());
            } else {
                report(batch, export, failure(batch, response));
                onResponse.accept(raw);
            }
        };
        sender.send(message, answered, failed);
    }

    private @Nullable Failure failure(Batch batch, Response response) {
        if (response.error() != null) {
            return new Failure(response.error(), response.status(), batch.size());
        }
        PartialSuccess partial = response.partial();
        if (partial.rejected() <= 0) {
            return null;
        }
        String items = switch (batch.kind()) {
            case TRACES -> " of the spans";
            case METRICS -> " of the data points";
            case LOGS -> " of the log records";
        };
        String message = partial.message().isBlank() ? "" : " (" + endpoint.sanitise(partial.message()) + ")";
        return new Failure(
                Cause.REJECTED,
                "the receiver rejected " + partial.rejected() + items + message,
                Math.min(partial.rejected(), batch.size()));
    }

    private void report(Batch batch, long export, @Nullable Failure failure) {
        if (closed || (batch.isProbe() && exports.get() != export)) {
            return;
        }
        Destination destination = new Destination(batch.kind(), endpoint.url().toString());
        if (failure == null) {
            listener.succeeded(destination);
            return;
        }
        listener.failed(destination, failure);
        if (batch.kind() != Kind.METRICS) { // those are exported at regular intervals
            Duration delay = failure.cause() == Cause.UNANSWERED ? PROBE_UNANSWERED : PROBE_REJECTED;
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> probe(batch.kind(), export));
        }
    }

    private void probe(Kind kind, long export) {
        if (!closed && exports.get() == export) {
            send(EMPTY, new Batch(kind, 0), export, _ -> {}, _ -> {});
        }
    }

    private String describe(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return "connection failed";
            }
            if (cause instanceof UnknownHostException) {
                return "unknown host";
            }
        }
        return error instanceof InterruptedIOException
                ? "request timed out"
                : endpoint.sanitise(error.getMessage() == null ? error.toString() : error.getMessage())
                        + (error instanceof SSLException ? "" : mismatch);
    }

    /** Stops reporting and probing. */
    void close() {
        closed = true;
    }
}
