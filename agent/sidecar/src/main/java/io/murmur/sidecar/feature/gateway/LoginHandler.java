package io.murmur.sidecar.feature.gateway;

import io.murmur.protocol.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Reads a connection's {@link Login}, and then a control connection's responses. Any other becomes HTTP. */
final class LoginHandler extends ByteToMessageDecoder {
    private final Logins logins;
    private @Nullable IntConsumer responses;

    /** Decides on logins, on the connection's event loop. */
    interface Logins {
        /** Returns what takes the job's responses. */
        IntConsumer control(Channel connection, Login.Control login);

        void data(Channel connection, Login.Data login);

        /** Takes a connection that has started with HTTP. */
        void member(Channel connection);
    }

    LoginHandler(Logins logins) {
        this.logins = logins;
    }

    static void refuse(Channel connection, Verdict verdict) {
        var _ = connection
                .writeAndFlush(Unpooled.wrappedBuffer(verdict.encode()))
                .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.read();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (responses != null) {
            // Only the last one counts, so a flood of them costs next to nothing.
            responses.accept(in.skipBytes(in.readableBytes() - 1).readUnsignedByte());
        } else if (in.getUnsignedByte(in.readerIndex()) > Login.DATA) {
            logins.member(context.channel());
            context.pipeline().remove(this);
        } else if (in.readableBytes() >= Login.HEADER_BYTES) {
            int length = Login.HEADER_BYTES + in.getUnsignedByte(in.readerIndex() + 1);
            if (in.readableBytes() >= length) {
                onLogin(context, Login.read(Bytes.of(ByteBufUtil.getBytes(in.readSlice(length)))));
            }
        }
    }

    private void onLogin(ChannelHandlerContext context, @Nullable Login login) {
        responses = _ -> {};
        switch (login) {
            case Login.Control control -> responses = logins.control(context.channel(), control);
            case Login.Data data -> {
                logins.data(context.channel(), data);
                context.pipeline().remove(this);
            }
            case null -> {
                var _ = context.close();
            }
        }
    }

    /** Anybody can make a handshake fail, so that is not logged. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
