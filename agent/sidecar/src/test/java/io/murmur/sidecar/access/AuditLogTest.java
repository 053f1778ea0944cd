package io.murmur.sidecar.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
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
    private Path folder = Path.of("");

    private AuditLog open(int files) {
        return new AuditLog(folder.resolve("audit").toString(), 1_024, files, troubles);
    }

    private List<String> lines(String name) throws IOException {
        return Files.readAllLines(folder.resolve(name));
    }

    @Test
    void fullFilesAreKeptUpToANumber() throws IOException {
        for (int i = 0; i < 40; i++) {
            try (AuditLog log = open(3)) {
                log.add(i + " " + "x".repeat(97));
            }
        }
        List<String> kept = new ArrayList<>();
        for (String name : List.of("audit.2", "audit.1", "audit")) {
            assertTrue(Files.size(folder.resolve(name)) <= 1_024);
            kept.addAll(lines(name));
        }
        assertEquals(40 - kept.size() + " ", kept.getFirst().substring(0, 3));
        assertTrue(kept.getLast().startsWith("39 "));
        try (var files = Files.list(folder)) {
            assertEquals(3, files.count());
        }
    }

    @Test
    void aDiskThatFailsIsATroubleAndTheRecordSaysWhatIsMissing() throws IOException {
        Path file = folder.resolve("audit");
        AuditLog log = open(1);
        Files.delete(file);
        Path blocked = Files.createDirectories(file.resolve("blocked")); // nothing can be written there
        log.add("lost");
        while (troubles.reason(Trouble.AUDIT).isEmpty()) {
            assertFalse(Thread.interrupted(), "too late");
            Thread.onSpinWait();
        }
        assertTrue(troubles.reason(Trouble.AUDIT).startsWith("changes are not recorded: " + file));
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
    void anAgentDoesNotStartWithoutItsRecord() {
        Path file = folder.resolve("none/audit");
        String why = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> new AuditLog(file.toString(), 1_024, 1, troubles))
                        .getMessage());
        assertTrue(why.startsWith("api.audit: cannot write " + file), why);
    }
}
