package io.murmur.sidecar.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowedFilesTest {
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
        FollowedFiles<Integer> files = new FollowedFiles<>(List.of(file), this::read);
        assertEquals("", files.look());
        assertEquals(1, reads);
        Files.writeString(file, "22");
        assertEquals("", files.look());
        assertEquals("", files.look());
        assertEquals(22, files.now());
        assertEquals(2, reads);
    }

    @Test
    void keepsTheLastGoodValueAndReportsAPersistentError() throws IOException {
        FollowedFiles<Integer> files = new FollowedFiles<>(List.of(file), this::read);
        Files.writeString(file, "half");
        assertEquals("", files.look(), "the file may be half written");
        assertEquals("no number", files.look());
        assertEquals(1, files.now());
        Files.delete(file);
        assertEquals("no number", files.look(), "the previous error stands for one more poll");
        assertEquals(file.toString(), files.look());
        Files.writeString(file, "333");
        assertEquals("", files.look());
        assertEquals(333, files.now());
    }

    @Test
    void failsIfTheInitialLoadFails() throws IOException {
        Files.writeString(file, "none");
        assertThrows(IOException.class, () -> new FollowedFiles<>(List.of(file), this::read));
    }
}
