package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void ignoresAByteOrderMark() throws IOException {
        Path file = folder.resolve("swarm.key");
        assertEquals(List.of("one"), new KeyFile(Files.writeString(file, "\uFEFF# first\r\none\r\n")).read());
        assertEquals(List.of("one"), new KeyFile(Files.writeString(file, "one", StandardCharsets.UTF_16)).read());
    }

    @Test
    void rewritingPreservesCommentsAndPermissions() throws IOException {
        Path file = Files.writeString(folder.resolve("swarm.key"), "# of spring\none\n\n# of summer\n two \n# end");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        KeyFile keys = new KeyFile(link);
        assertEquals(List.of("one", "two"), keys.read());
        keys.write(List.of("two", "one", "three"));
        assertEquals("\n# of summer\ntwo\n# of spring\none\nthree\n# end\n", Files.readString(file));
        assertEquals("r--r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(2, left.count());
        }
    }
}
