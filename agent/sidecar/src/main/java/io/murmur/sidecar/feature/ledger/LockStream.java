package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LockUpdate;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.feature.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams the holders of locks to one client. It fetches more only while the connection is writable, so a slow client
 * costs no memory. Runs on the connection's event loop.
 */
final class LockStream implements ChangeStream {
    private final EventStream stream;
    private boolean ready;

    /** Null while a request is in flight, and after a failure. */
    private @Nullable Supplier<CompletableFuture<LockUpdate>> next;

    private LockStream(EventStream stream) {
        this.stream = stream;
    }

    static LockStream start(LockUpdate first, EventStream stream, long heartbeatNanos) {
        LockStream locks = new LockStream(stream);
        stream.start(heartbeatNanos, () -> {});
        locks.send(first);
        return locks;
    }

    @Override
    public void drain() {
        Supplier<CompletableFuture<LockUpdate>> fetch = next;
        if (fetch == null || !stream.isWritable()) {
            return;
        }
        next = null;
        var _ = fetch.get()
                .whenCompleteAsync(
                        (update, failure) -> {
                            if (failure == null) {
                                send(update);
                            } else {
                                stream.send(
                                        "unavailable",
                                        new ResetDocument(
                                                LedgerException.of(failure).getMessage()));
                                stream.end();
                            }
                        },
                        stream.channel().eventLoop());
    }

    private void send(LockUpdate update) {
        update.locks().forEach(lock -> stream.send("lock", LockDocument.of(lock)));
        if (update.listed() && !ready) {
            ready = true;
            stream.sendReady();
        }
        stream.flush();
        next = update.next();
        drain();
    }
}
