package io.murmur.sidecar.event;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads all that a command prints, and keeps the beginning. */
final class KeptOutput implements Runnable {
    /** The most bytes that are kept. */
    static final int BYTES_MAX = 4_096;

    /** What a command leaves running may hold its output open, so the wait for its end has a limit. */
    private static final long PATIENCE_MILLIS = 500;

    private final InputStream from;
    private final Thread reading =
            Thread.ofPlatform().name("murmur-output").daemon().unstarted(this);
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    private KeptOutput(InputStream from) {
        this.from = from;
    }

    static KeptOutput of(InputStream from) {
        KeptOutput output = new KeptOutput(from);
        output.reading.start();
        return output;
    }

    @Override
    public void run() {
        byte[] part = new byte[BYTES_MAX];
        try (from) {
            for (int read = from.read(part); read >= 0; read = from.read(part)) {
                keep(part, read);
            }
        } catch (IOException e) {
            // the command was stopped, and what it printed before is there
        }
    }

    private synchronized void keep(byte[] part, int length) {
        kept.write(part, 0, Math.min(length, BYTES_MAX - kept.size()));
    }

    /** Returns the beginning of the output of a command that has ended. */
    byte[] bytes() throws InterruptedException {
        reading.join(PATIENCE_MILLIS);
        synchronized (this) {
            return kept.toByteArray();
        }
    }
}
