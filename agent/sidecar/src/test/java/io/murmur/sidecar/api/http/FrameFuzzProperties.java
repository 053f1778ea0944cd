package io.murmur.sidecar.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.testing.FuzzTarget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A connection yields exactly the frames before its first malformed one, and returns its memory when it closes. */
class FrameFuzzProperties extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() {
        ByteBuf frames = Unpooled.buffer();
        new Frame(1, 7, List.of("service=llm&wait=true", "é"), Bytes.utf8("body")).write(frames);
        new Frame(2, 8).write(frames);
        byte[] large = ByteBuffer.allocate(16).putInt(1 << 20).array();
        return List.of(Arrays.copyOf(frames.array(), frames.writerIndex()), large);
    }

    @Override
    protected void check(byte[] input) {
        List<Frame> expected = expected(ByteBuffer.wrap(input));
        assertEquals(expected, decoded(input, input.length));
        assertEquals(expected, decoded(input, 3));
    }

    private static List<Frame> decoded(byte[] input, int readBytes) {
        BodyBudget budget = new BodyBudget(FrameDecoder.FRAME_BYTES_MAX);
        List<Frame> frames = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(budget));
        boolean tooLong = false;
        for (int at = 0; at < input.length && !tooLong; at += readBytes) {
            try {
                channel.writeInbound(Unpooled.wrappedBuffer(input, at, Math.min(readBytes, input.length - at)));
            } catch (DecoderException e) {
                tooLong = true;
            }
        }
        boolean truncated = false;
        for (ByteBuf frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
            try {
                if (!truncated) {
                    frames.add(Frame.read(frame));
                }
            } catch (IndexOutOfBoundsException e) {
                truncated = true;
            } finally {
                frame.release();
            }
        }
        channel.pipeline().removeFirst(); // as a close does, but without decoding what follows an error
        channel.finishAndReleaseAll();
        assertTrue(budget.tryReserve(FrameDecoder.FRAME_BYTES_MAX));
        return frames;
    }

    private static List<Frame> expected(ByteBuffer input) {
        List<Frame> frames = new ArrayList<>();
        try {
            while (true) {
                ByteBuffer frame = ByteBuffer.wrap(take(input, input.getInt()));
                int kind = Byte.toUnsignedInt(frame.get());
                long id = frame.getLong();
                List<String> texts = new ArrayList<>();
                for (int left = Byte.toUnsignedInt(frame.get()); left > 0; left--) {
                    texts.add(new String(take(frame, frame.getChar()), UTF_8));
                }
                frames.add(new Frame(kind, id, texts, Bytes.of(take(frame, frame.remaining()))));
            }
        } catch (BufferUnderflowException end) {
            return frames;
        }
    }

    private static byte[] take(ByteBuffer from, int length) {
        if (length < 0 || length > from.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }
}
