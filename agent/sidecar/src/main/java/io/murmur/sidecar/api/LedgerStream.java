package io.murmur.sidecar.api;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerWatch;
import io.murmur.sidecar.api.Documents.ResetDocument;
import io.murmur.sidecar.api.LedgerDocuments.LedgerKeyDocument;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends changes of the ledger to one client. It asks for more only while the connection takes more, so a slow client costs no
 * memory. Belongs to the connection's loop.
 */
final class LedgerStream implements ChangeStream {
    private static final long RETRY_MILLIS = 250;

    private final LedgerWatch watch;
    private final EventStream stream;
    private boolean asking;

    LedgerStream(LedgerWatch watch, EventStream stream) {
        this.watch = watch;
        this.stream = stream;
    }

    void begin(long heartbeatNanos) {
        stream.say("ready", watch.cursor(), "{}");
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
                                failed(LedgerException.of(failure));
                            }
                        },
                        stream.channel().eventLoop());
    }

    private void send(List<LedgerWatch.Changed> changes) {
        changes.forEach(
                change -> stream.say("change", change.cursor(), Json.text(LedgerKeyDocument.of(change.value()))));
        stream.flush();
        goOn();
    }

    private void failed(LedgerException failure) {
        if (failure.reason() == LedgerException.Reason.COMPACTED
                || failure.reason() == LedgerException.Reason.INVALID) {
            stream.say("reset", "", Json.text(new ResetDocument(failure.getMessage())));
            var _ = stream.channel()
                    .writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(ChannelFutureListener.CLOSE);
        } else {
            var _ = stream.channel().eventLoop().schedule(this::goOn, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void goOn() {
        asking = false;
        drain();
    }
}
