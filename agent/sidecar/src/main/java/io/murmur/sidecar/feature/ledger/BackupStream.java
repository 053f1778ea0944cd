package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.backup.BackupSource;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.os.process.TaskThreads;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.CompletableFuture;

/**
 * Streams a backup to one client. The next frame is read only after the last one is written, so a slow client costs one
 * frame of memory. Runs on the connection's event loop.
 */
final class BackupStream implements ChangeStream {
    private final BackupSource source;
    private final Channel channel;

    BackupStream(BackupSource source, Channel channel) {
        this.source = source;
        this.channel = channel;
    }

    BackupStream start() {
        var _ = channel.closeFuture().addListener(_ -> TaskThreads.start(source::close));
        sendNext();
        return this;
    }

    /** Does nothing, because write completions drive this stream. */
    @Override
    public void drain() {}

    private void sendNext() {
        if (!source.hasNext()) {
            var _ = channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        var _ = CompletableFuture.supplyAsync(source::next, TaskThreads::start)
                .whenCompleteAsync(
                        (bytes, failure) -> {
                            if (failure == null) {
                                send(bytes);
                            } else {
                                channel.pipeline().fireExceptionCaught(failure);
                            }
                        },
                        channel.eventLoop());
    }

    private void send(byte[] bytes) {
        var _ = channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                .addListener(written -> {
                    if (written.isSuccess()) {
                        sendNext();
                    } else {
                        channel.pipeline().fireExceptionCaught(written.cause());
                    }
                });
    }
}
