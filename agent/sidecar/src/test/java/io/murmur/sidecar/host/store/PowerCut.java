package io.murmur.sidecar.host.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Models the disk under one file. It keeps what was synced, and any sectors and any length from after that. */
final class PowerCut implements FaultyDisk.Fault {
    private static final int SECTOR_BYTES = 512;

    private record Write(int position, ByteBuffer bytes) {}

    private final List<Write> unsynced = new ArrayList<>();
    private byte[] synced;
    private int length;
    private int operationsLeft;

    PowerCut(byte[] contents) {
        synced = contents;
        length = contents.length;
    }

    /** Fails all writes and syncs after this many. */
    void after(int operations) {
        operationsLeft = operations;
    }

    boolean hasHappened() {
        return operationsLeft < 0;
    }

    @Override
    public void apply(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        length = (int) file.size();
        if (--operationsLeft < 0) {
            throw new IOException("the power is off");
        }
        if (bytes.hasRemaining()) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(bytes.position(), copy);
            unsynced.add(new Write((int) position, ByteBuffer.wrap(copy)));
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
            for (int at = 0; at < end; at += SECTOR_BYTES) {
                if (random.nextDouble() < share) {
                    write.bytes.get(at, file, write.position + at, Math.min(SECTOR_BYTES, end - at));
                }
            }
        }
        return file;
    }

    private static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
