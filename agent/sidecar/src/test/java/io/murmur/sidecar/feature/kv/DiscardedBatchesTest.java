package io.murmur.sidecar.feature.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscardedBatchesTest {
    @TempDir
    Path directory;

    private static List<Entry> entries(int count, String value) {
        Hasher hasher = new Hasher();
        return IntStream.range(0, count)
                .mapToObj(i -> Entry.put(
                        new Origin(1, 2, Scope.SWARM), ("k" + i).getBytes(UTF_8), value.getBytes(UTF_8), hasher))
                .toList();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
        }
    }

    @Test
    void aFileIsABatchAndIsErasedInTime() throws IOException {
        DiscardedBatches discarded = new DiscardedBatches(directory);

        assertEquals(1, discarded.save(entries(1, "a\nb"), 0));

        Path file = files().getFirst();
        assertEquals(List.of("{\"key\":\"k0\",\"value\":\"a\\nb\",\"scope\":\"swarm\"}"), Files.readAllLines(file));
        long saved = Files.getLastModifiedTime(file).toMillis();
        discarded.erase(millis -> millis < saved);
        assertEquals(1, files().size());
        discarded.erase(millis -> millis == saved);
        assertEquals(List.of(), files());
    }

    @Test
    @Tag("thorough")
    void filesAndDirectoryAreBounded() throws IOException {
        DiscardedBatches discarded = new DiscardedBatches(directory);

        assertEquals(300, discarded.save(entries(300, "v"), 0));
        assertTrue(discarded.save(entries(1_100, "v".repeat(16_000)), 0) < 1_100);

        long bytes = 0;
        for (Path file : files()) {
            assertTrue(Files.readAllLines(file).size() <= ChangeReader.CHANGES_MAX);
            assertTrue(Files.size(file) < ChangeReader.BYTES_MAX);
            bytes += Files.size(file);
        }
        assertTrue(bytes <= DiscardedBatches.BYTES_MAX);
    }
}
