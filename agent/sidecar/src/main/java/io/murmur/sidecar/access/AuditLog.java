package io.murmur.sidecar.access;

import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The record of what was changed: lines in a file. A full file becomes FILE.1, that one FILE.2 and so on, and the oldest goes.
 * Callers never wait for the disk. If it takes no lines, the next one that it takes tells how many are missing.
 */
public final class AuditLog implements AutoCloseable {
    private static final int WAITING_MAX = 10_000;
    private static final int END_SECONDS = 2;

    private final Path file;
    private final long bytesMax;
    private final int files;
    private final Troubles troubles;
    private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private final AtomicLong missing = new AtomicLong();
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("murmur-audit").factory());

    /**
     * Makes the log of one file.
     *
     * @param bytesMax the longest that the file gets
     * @param files that are kept, the current one included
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

    /** Adds a line, soon. For any thread. */
    public void add(String line) {
        if (!writer.isShutdown() && waiting.offer(line)) {
            writer.execute(this::write);
        } else {
            missing.incrementAndGet();
        }
    }

    /** Writes all lines that wait. */
    private void write() {
        List<String> lines = new ArrayList<>();
        waiting.drainTo(lines);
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
            troubles.end(Trouble.AUDIT, "the record of changes in " + file + " goes on");
        } catch (IOException e) {
            missing.addAndGet(lines.size() - (gap > 0 ? 1 : 0));
            troubles.begin(
                    Trouble.AUDIT,
                    "changes are not recorded: " + file + " cannot be written (" + e
                            + "). Free the disk or mend its rights; the record then says how many lines are missing");
        }
    }

    private void append(byte[] lines) throws IOException {
        if (Files.exists(file) && Files.size(file) + lines.length > bytesMax) {
            rotate();
        }
        // opened each time, so that another program may take the file away
        try (FileChannel out = open()) {
            long before = out.size();
            ByteBuffer rest = ByteBuffer.wrap(lines);
            try {
                while (rest.hasRemaining()) {
                    out.write(rest);
                }
            } catch (IOException e) {
                out.truncate(before); // half a line would spoil the next one
                throw e;
            }
        }
    }

    private void rotate() throws IOException {
        for (int i = files - 1; i > 0; i--) {
            Path younger = i == 1 ? file : numbered(i - 1);
            if (Files.exists(younger)) {
                Files.move(younger, numbered(i), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.deleteIfExists(file);
    }

    private Path numbered(int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    /** Writes what still waits, if the disk takes it soon. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            var _ = writer.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
