package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.testing.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrintedConfigTest {
    @Test
    void theEndpointLosesItsCredentialsAndTheCommandSaysSo(@TempDir Path folder) throws Exception {
        Path file =
                Files.writeString(folder.resolve("m.yaml"), "telemetry: {endpoint: 'http://u:hunter2@127.0.0.1:1'}");
        CommandRun printed = CommandRun.of("agent", "--print-config", "--config", file.toString());

        assertTrue(printed.assertSuccess().contains("endpoint: 'http://127.0.0.1:1'"));
        assertTrue(printed.err().contains("telemetry.endpoint"), printed.err());
        assertFalse(printed.toString().contains("hunter2"));
    }

    @Test
    void aMissingFileGivesTheDefaults(@TempDir Path folder) throws Exception {
        CommandRun printed = CommandRun.of("agent", "--print-config", "--config=" + folder.resolve("new.yaml"));
        assertTrue(printed.assertSuccess().contains("telemetry:"));
        assertTrue(printed.err().contains("does not exist"), printed.err());
    }
}
