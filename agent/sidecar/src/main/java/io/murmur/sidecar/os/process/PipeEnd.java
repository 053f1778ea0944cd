package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;

/** One end of a pipe. Not thread-safe, and its reads and writes cannot be interrupted. */
final class PipeEnd implements AutoCloseable {
    private int descriptor;

    private PipeEnd(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Opens a pipe and returns its read end and its write end, in that order. */
    static List<PipeEnd> open() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ends = arena.allocate(JAVA_INT, 2);
            checked(Libc.call("pipe", ends.address()));
            return List.of(new PipeEnd(ends.getAtIndex(JAVA_INT, 0)), new PipeEnd(ends.getAtIndex(JAVA_INT, 1)));
        }
    }

    int descriptor() {
        return descriptor;
    }

    InputStream asInput() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try (Arena arena = Arena.ofConfined()) {
                    MemorySegment buffer = arena.allocate(length);
                    int count = checked(Libc.call("read", descriptor, buffer.address(), length));
                    MemorySegment.copy(buffer, JAVA_BYTE, 0, bytes, offset, count);
                    return count == 0 && length > 0 ? -1 : count;
                }
            }

            @Override
            public void close() {
                PipeEnd.this.close();
            }
        };
    }

    OutputStream asOutput() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try (Arena arena = Arena.ofConfined()) {
                    MemorySegment buffer = arena.allocate(length);
                    MemorySegment.copy(bytes, offset, buffer, JAVA_BYTE, 0, length);
                    for (int done = 0; done < length; ) {
                        done += checked(Libc.call("write", descriptor, buffer.address() + done, length - done));
                    }
                }
            }

            @Override
            public void close() {
                PipeEnd.this.close();
            }
        };
    }

    private static int checked(Libc.Result result) throws IOException {
        if (result.asInt() < 0) {
            throw new IOException(Libc.describe(result.errno()));
        }
        return result.asInt();
    }

    @Override
    public void close() {
        if (descriptor >= 0) {
            Libc.call("close", descriptor);
            descriptor = -1;
        }
    }
}
