package io.murmur.sidecar.trust.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadableFilesTest {
    @TempDir
    private Path directory = Path.of("");

    private Path file = Path.of("");
    private int reads;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(directory.resolve("number"), "1");
    }

    private Integer read() throws IOException {
        reads++;
        try {
            return Integer.parseInt(Files.readString(file));
        } catch (NumberFormatException e) {
            throw new IOException("no number", e);
        }
    }

    @Test
    void loadsEachChangeOnce() throws IOException {
        ReloadableFiles<Integer> files = new ReloadableFiles<>(List.of(file), this::read);
        assertEquals("", files.poll());
        assertEquals(1, reads);
        Files.writeString(file, "22");
        assertEquals("", files.poll());
        assertEquals("", files.poll());
        assertEquals(22, files.current());
        assertEquals(2, reads);
    }

    @Test
    void keepsTheLastGoodValueAndReportsAPersistentError() throws IOException {
        ReloadableFiles<Integer> files = new ReloadableFiles<>(List.of(file), this::read);
        Files.writeString(file, "half");
        assertEquals("", files.poll(), "the file may be half written");
        assertEquals("no number", files.poll());
        assertEquals(1, files.current());
        Files.delete(file);
        assertEquals("no number", files.poll(), "the previous error stands for one more poll");
        assertEquals(file.toString(), files.poll());
        Files.writeString(file, "333");
        assertEquals("", files.poll());
        assertEquals(333, files.current());
    }

    @Test
    void failsIfTheInitialLoadFails() throws IOException {
        Files.writeString(file, "none");
        assertThrows(IOException.class, () -> new ReloadableFiles<>(List.of(file), this::read));
    }
}
