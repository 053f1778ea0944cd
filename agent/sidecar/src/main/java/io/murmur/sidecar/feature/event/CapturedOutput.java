package io.murmur.sidecar.feature.event;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Drains a command's output and retains the start or the end of it. */
final class CapturedOutput implements Runnable {
    static final int BYTES_MAX = 4_096;

    /** Bounds the wait for the end of the stream, which a background process may hold open. */
    private static final long DRAIN_TIMEOUT_MILLIS = 500;

    private final InputStream from;
    private final boolean keepsEnd;
    private final Thread reader =
            Thread.ofPlatform().name("murmur-output").daemon().unstarted(this);
    private final ByteArrayOutputStream captured = new ByteArrayOutputStream();

    private CapturedOutput(InputStream from, boolean keepsEnd) {
        this.from = from;
        this.keepsEnd = keepsEnd;
    }

    static CapturedOutput of(InputStream from, boolean keepsEnd) {
        CapturedOutput output = new CapturedOutput(from, keepsEnd);
        output.reader.start();
        return output;
    }

    @Override
    public void run() {
        byte[] buffer = new byte[BYTES_MAX];
        try (from) {
            for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
                append(buffer, read);
            }
        } catch (IOException e) {
            // the command was killed; keep what it printed so far
        }
    }

    private synchronized void append(byte[] buffer, int length) {
        if (keepsEnd && captured.size() + length > BYTES_MAX) {
            byte[] earlier = captured.toByteArray();
            captured.reset();
            captured.write(earlier, earlier.length - (BYTES_MAX - length), BYTES_MAX - length);
        }
        captured.write(buffer, 0, Math.min(length, BYTES_MAX - captured.size()));
    }

    /** Returns the retained output. Call it after the command has exited. */
    byte[] bytes() throws InterruptedException {
        reader.join(DRAIN_TIMEOUT_MILLIS);
        synchronized (this) {
            return captured.toByteArray();
        }
    }
}
