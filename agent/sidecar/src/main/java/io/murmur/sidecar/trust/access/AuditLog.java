package io.murmur.sidecar.trust.access;

import io.murmur.disk.DurableFiles;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.process.TaskThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An append-only log of the requests that change state. A full file is rotated to FILE.1, FILE.1 to FILE.2 and so on,
 * and the oldest is deleted. Callers never block on the disk. After a write failure, the next line reports how many
 * lines were lost.
 */
public final class AuditLog implements AutoCloseable {
    private static final int QUEUED_MAX = 10_000;
    private static final int CLOSE_TIMEOUT_SECONDS = 2;

    private final Path file;
    private final long bytesMax;
    private final int files;
    private final Troubles troubles;
    private final BlockingQueue<String> queue = new ArrayBlockingQueue<>(QUEUED_MAX);
    private final AtomicLong missing = new AtomicLong();
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("murmur-audit").factory());

    /**
     * Opens the log.
     *
     * @param bytesMax the size at which the file is rotated
     * @param files the number of files to retain, including the current one
     * @throws IllegalArgumentException if the file cannot be written
     */
    public AuditLog(String file, long bytesMax, int files, Troubles troubles) {
        this.file = Path.of(file);
        this.bytesMax = bytesMax;
        this.files = files;
        this.troubles = troubles;
        try {
            open().close();
        } catch (IOException e) {
            throw new IllegalArgumentException("api.audit: cannot write " + file + ": " + e, e);
        }
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
    }

    /** Appends a line asynchronously. Thread-safe. */
    public void add(String line) {
        if (!writer.isShutdown() && queue.offer(line)) {
            writer.execute(this::write);
        } else {
            missing.incrementAndGet();
        }
    }

    private void write() {
        List<String> lines = new ArrayList<>();
        queue.drainTo(lines);
        if (lines.isEmpty()) {
            return;
        }
        long gap = missing.get();
        if (gap > 0) {
            lines.addFirst("{\"time\":\"" + Instant.now() + "\",\"missing\":" + gap + "}");
        }
        try {
            append((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
            missing.addAndGet(-gap);
            troubles.clear(Trouble.AUDIT, "the audit log " + file + " is writable again");
        } catch (IOException e) {
            missing.addAndGet(lines.size() - (gap > 0 ? 1 : 0));
            troubles.raise(
                    Trouble.AUDIT,
                    "cannot write the audit log " + file + " (" + e
                            + "). Free disk space or fix its permissions; the log then reports how many lines were lost");
        }
    }

    private void append(byte[] lines) throws IOException {
        if (Files.exists(file) && Files.size(file) + lines.length > bytesMax) {
            rotate();
        }
        // reopened for each batch, so that an external tool may move the file
        try (FileChannel out = open()) {
            long before = out.size();
            ByteBuffer rest = ByteBuffer.wrap(lines);
            try {
                while (rest.hasRemaining()) {
                    out.write(rest);
                }
            } catch (IOException e) {
                out.truncate(before); // a partial line would corrupt the next one
                throw e;
            }
        }
    }

    private void rotate() throws IOException {
        for (int i = files - 1; i > 0; i--) {
            Path newer = i == 1 ? file : numbered(i - 1);
            if (Files.exists(newer)) {
                DurableFiles.rename(newer, numbered(i));
            }
        }
        Files.deleteIfExists(file);
    }

    private Path numbered(int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    /** Writes the queued lines, waiting up to two seconds for the disk. */
    @Override
    public void close() {
        TaskThreads.shutDown(writer, CLOSE_TIMEOUT_SECONDS);
    }
}
