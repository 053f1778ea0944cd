package io.murmur.sidecar.ledger;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerWatch;
import io.murmur.sidecar.http.ChangeStream;
import io.murmur.sidecar.http.EventStream;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.watch.WatchDocuments.ResetDocument;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends changes of the ledger to one client. It asks for more only while the connection takes more, so a slow client costs no
 * memory. Belongs to the connection's loop.
 */
final class LedgerStream implements ChangeStream {
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LedgerWatch watch;
    private final EventStream stream;
    private boolean asking;
    private String sentCursor = "";
    private long sentNanos;

    LedgerStream(LedgerWatch watch, EventStream stream) {
        this.watch = watch;
        this.stream = stream;
    }

    void begin(long heartbeatNanos) {
        say("ready", watch.cursor(), "{}");
        stream.flush();
        stream.begin(heartbeatNanos, watch::close);
        drain();
    }

    @Override
    public void drain() {
        if (asking || !stream.takes()) {
            return;
        }
        asking = true;
        var _ = watch.next()
                .whenCompleteAsync(
                        (changes, failure) -> {
                            if (failure == null) {
                                send(changes);
                            } else {
                                end(LedgerException.of(failure));
                            }
                        },
                        stream.channel().eventLoop());
    }

    private void send(List<LedgerWatch.Changed> changes) {
        changes.forEach(change -> say("change", change.cursor(), Json.text(LedgerKeyDocument.of(change.value()))));
        // Without this, the client's last id would expire while other keys change.
        if (!watch.cursor().equals(sentCursor) && System.nanoTime() - sentNanos >= PROGRESS_NANOS) {
            say("progress", watch.cursor(), "{}");
        }
        stream.flush();
        asking = false;
        drain();
    }

    private void say(String event, String cursor, String data) {
        stream.say(event, cursor, data);
        sentCursor = cursor;
        sentNanos = System.nanoTime();
    }

    /** Ends the stream, so that a client that ignores the last event does not take old values for current ones. */
    private void end(LedgerException failure) {
        boolean missed = failure.reason() == LedgerException.Reason.COMPACTED
                || failure.reason() == LedgerException.Reason.INVALID;
        say(
                missed ? "reset" : "unavailable",
                missed ? "" : watch.cursor(),
                Json.text(new ResetDocument(failure.getMessage())));
        var _ = stream.channel()
                .writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                .addListener(ChannelFutureListener.CLOSE);
    }
}
