package io.murmur.sidecar.feature.gateway;

import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.os.process.TaskThreads;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.io.IOException;
import java.io.InputStream;

/** Passes another agent's server-sent events on, as fast as the client reads them. */
record RelayedEvents(InputStream from) implements ApiResponse.Stream {
    private static final int CHUNK_BYTES = 8_192;

    @Override
    public ChangeStream start(Channel channel) {
        var _ = channel.closeFuture().addListener(_ -> discard());
        TaskThreads.start(() -> copyTo(channel));
        return () -> {};
    }

    private void copyTo(Channel channel) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            for (int length = from.read(chunk); length >= 0; length = from.read(chunk)) {
                var _ = channel.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(chunk, 0, length)))
                        .await();
            }
            new EventStream(channel).end();
        } catch (IOException | InterruptedException e) {
            var _ = channel.close(); // the client resumes its watch
        }
    }

    @Override
    public void discard() {
        try {
            from.close();
        } catch (IOException e) {
            // it is closed all the same
        }
    }
}
