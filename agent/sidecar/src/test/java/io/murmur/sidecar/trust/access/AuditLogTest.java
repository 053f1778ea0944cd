package io.murmur.sidecar.trust.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class AuditLogTest {
    private final Troubles troubles = new Troubles();

    @TempDir
    private Path directory = Path.of("");

    private AuditLog open(int files) {
        return new AuditLog(directory.resolve("audit").toString(), 1_024, files, troubles);
    }

    private List<String> lines(String name) throws IOException {
        return Files.readAllLines(directory.resolve(name));
    }

    @Test
    void retainsTheConfiguredNumberOfRotatedFiles() throws IOException {
        for (int i = 0; i < 40; i++) {
            try (AuditLog log = open(3)) {
                log.add(i + " " + "x".repeat(97));
            }
        }
        List<String> kept = new ArrayList<>();
        for (String name : List.of("audit.2", "audit.1", "audit")) {
            assertTrue(Files.size(directory.resolve(name)) <= 1_024);
            kept.addAll(lines(name));
        }
        assertEquals(40 - kept.size() + " ", kept.getFirst().substring(0, 3));
        assertTrue(kept.getLast().startsWith("39 "));
        try (var files = Files.list(directory)) {
            assertEquals(3, files.count());
        }
    }

    @Test
    void reportsAWriteFailureAndCountsTheLostLines() throws IOException {
        Path file = directory.resolve("audit");
        AuditLog log = open(1);
        Files.delete(file);
        Path blocked = Files.createDirectories(file.resolve("blocked")); // a directory cannot be opened for writing
        log.add("lost");
        while (troubles.reason(Trouble.AUDIT).isEmpty()) {
            assertFalse(Thread.interrupted(), "too late");
            Thread.onSpinWait();
        }
        assertTrue(troubles.reason(Trouble.AUDIT).startsWith("cannot write the audit log " + file));
        Files.delete(blocked);
        Files.delete(file);
        log.add("kept");
        log.close();
        List<String> lines = lines("audit");
        assertTrue(lines.getFirst().endsWith("\"missing\":1}"), lines.toString());
        assertEquals(List.of("kept"), lines.subList(1, lines.size()));
        assertEquals("", troubles.reason(Trouble.AUDIT));
    }

    @Test
    void failsAtStartIfTheFileIsNotWritable() {
        Path file = directory.resolve("none/audit");
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> new AuditLog(file.toString(), 1_024, 1, troubles))
                        .getMessage());
        assertTrue(message.startsWith("api.audit: cannot write " + file), message);
    }
}
