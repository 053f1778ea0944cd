package io.murmur.sim.liar;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.EntryDecoder;
import io.murmur.protocol.wire.Malformed;
import io.murmur.sim.engine.Interceptor;
import org.jspecify.annotations.Nullable;

/** One thread's buffers for reading and writing the datagrams of liars. They are not part of a checkpoint. */
final class Scratch implements EntryDecoder {
    private static final ThreadLocal<Scratch> OF_THREAD = ThreadLocal.withInitial(Scratch::new);

    private final DatagramReader reader = new DatagramReader(this);
    private final DatagramWriter writer = new DatagramWriter();
    private final byte[] buffer = new byte[Interceptor.Port.DATAGRAM_BYTES_MAX];
    private final Hasher hasher = new Hasher();

    static Scratch get() {
        return OF_THREAD.get();
    }

    Hasher hasher() {
        return hasher;
    }

    /** Returns an empty writer. The previous datagram is overwritten. */
    DatagramWriter writer() {
        writer.wrap(buffer, 0, buffer.length);
        return writer;
    }

    DatagramReader read(DatagramWriter datagram) {
        return read(datagram.bytes(), datagram.offset(), datagram.length());
    }

    DatagramReader read(byte[] bytes, int offset, int length) {
        Malformed malformed = reader.read(bytes, offset, length);
        if (malformed != null) {
            throw new IllegalStateException("an agent sent a malformed datagram: " + malformed);
        }
        return reader;
    }

    /** Decodes an entry without the cache that honest agents share. */
    @Override
    public @Nullable Entry decode(byte[] bytes, int offset, int length) {
        return Entry.decode(bytes, offset, length, hasher, Limits.DEFAULT) instanceof Entry.Decoding.Decoded decoded
                ? decoded.entry()
                : null;
    }
}
