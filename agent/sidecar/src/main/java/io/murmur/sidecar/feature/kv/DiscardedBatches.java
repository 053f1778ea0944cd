package io.murmur.sidecar.feature.kv;

import io.murmur.disk.DraftFile;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.kv.BatchDocuments.WantedChange;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;

/**
 * Saves discarded entries in a directory, as files that {@code murmur batch} reads. Each file is one batch. Not
 * thread-safe.
 */
record DiscardedBatches(Path directory) {
    static final long BYTES_MAX = 16L << 20;

    /** Saves the values of applications, as far as they fit. Returns how many it saved. */
    int save(List<Entry> entries, long nowMillis) throws IOException {
        List<byte[]> lines = new ArrayList<>();
        long room = BYTES_MAX - bytes();
        int saved = 0;
        int batchBytes = 0;
        for (Entry entry : entries) {
            if (entry.kind() != Kind.INLINE || Entries.isReserved(entry)) {
                continue;
            }
            byte[] line = Json.text(change(entry)).getBytes(StandardCharsets.UTF_8);
            room -= line.length + 1;
            if (room < 0) {
                break;
            }
            if (lines.size() == ChangeReader.CHANGES_MAX || batchBytes + line.length > ChangeReader.BYTES_MAX / 2) {
                write(lines, nowMillis);
                lines.clear();
                batchBytes = 0;
            }
            lines.add(line);
            batchBytes += line.length;
            saved++;
        }
        if (!lines.isEmpty()) {
            write(lines, nowMillis);
        }
        return saved;
    }

    private static WantedChange change(Entry entry) {
        EntryDocument held = EntryDocument.of(entry);
        List<String> writers = held.writers();
        return new WantedChange(
                writers == null ? held.key() : held.name(),
                writers == null ? held.keyBase64() : held.nameBase64(),
                held.value(),
                held.valueBase64(),
                null,
                held.scope(),
                writers == null ? null : String.join(",", writers),
                null,
                null,
                null,
                null);
    }

    /** The file is readable only by its owner, as the store is. */
    private void write(List<byte[]> lines, long nowMillis) throws IOException {
        DurableFiles.createDirectories(directory);
        Path file = directory.resolve(nowMillis + "-"
                + Long.toUnsignedString(ThreadLocalRandom.current().nextLong()) + ".jsonl");
        try (DraftFile draft = new DraftFile(file, Readers.OWNER)) {
            try (OutputStream out = Files.newOutputStream(draft.path())) {
                for (byte[] line : lines) {
                    out.write(line);
                    out.write('\n');
                }
            }
            draft.publish();
        }
    }

    /** Deletes the files whose time of writing, in Unix milliseconds, is due. */
    void erase(LongPredicate isDue) throws IOException {
        for (Path file : files()) {
            if (isDue.test(Files.getLastModifiedTime(file).toMillis())) {
                Files.deleteIfExists(file);
            }
        }
    }

    private long bytes() throws IOException {
        long sum = 0;
        for (Path file : files()) {
            sum += Files.size(file);
        }
        return sum;
    }

    private List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            // The draft that a crash has left must be erased too.
            try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "*.{jsonl,draft}")) {
                all.forEach(files::add);
            }
        }
        return files;
    }
}
