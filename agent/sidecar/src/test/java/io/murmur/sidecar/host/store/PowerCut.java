package io.murmur.sidecar.host.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** Models the disk under one file. It keeps what was synced, and any sectors and any length from after that. */
final class PowerCut implements FaultyDisk.Fault {
    private static final int SECTOR_BYTES = 512;

    private record Write(int position, ByteBuffer bytes) {}

    private final List<Write> unsynced = new ArrayList<>();
    private byte[] synced;
    private int length;
    private final AtomicInteger operationsLeft;

    PowerCut(byte[] contents) {
        this(contents, new AtomicInteger());
    }

    private PowerCut(byte[] contents, AtomicInteger operationsLeft) {
        this.operationsLeft = operationsLeft;
        synced = contents;
        length = contents.length;
    }

    /** Returns the model of another file, which loses power at the same time. */
    PowerCut beside(byte[] contents) {
        return new PowerCut(contents, operationsLeft);
    }

    /** Fails all writes and syncs after this many. */
    void after(int operations) {
        operationsLeft.set(operations);
    }

    boolean hasHappened() {
        return operationsLeft.get() < 0;
    }

    @Override
    public void apply(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        length = (int) file.size();
        if (operationsLeft.decrementAndGet() < 0) {
            throw new IOException("the power is off");
        }
        if (bytes.hasRemaining()) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(bytes.position(), copy);
            unsynced.add(new Write((int) position, ByteBuffer.wrap(copy)));
            length = Math.max(length, (int) position + copy.length);
        } else {
            synced = new byte[length];
            file.read(ByteBuffer.wrap(synced), 0);
            unsynced.clear();
        }
    }

    /** Returns one of the files that the cut can leave. */
    byte[] remains(Random random) {
        int between = random.nextInt(Math.min(length, synced.length), Math.max(length, synced.length) + 1);
        byte[] file = Arrays.copyOf(synced, oneOf(random, List.of(synced.length, between, length, length)));
        for (Write write : unsynced) {
            double share = oneOf(random, List.of(0.0, 0.5, 0.9, 1.0));
            int end = Math.min(write.bytes.capacity(), file.length - write.position);
            for (int at = 0; at < end; ) {
                int count = Math.min(SECTOR_BYTES - (write.position + at) % SECTOR_BYTES, end - at);
                if (random.nextDouble() < share) {
                    write.bytes.get(at, file, write.position + at, count);
                }
                at += count;
            }
        }
        return file;
    }

    private static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
