package io.murmur.sidecar.os.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.protocol.testing.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UptimeTest {
    private static long parse(String text) {
        return Uptime.parse(text.getBytes(US_ASCII), text.length());
    }

    @Test
    void readsSecondsWithTwoDecimalsAndNothingElse() {
        assertEquals(3_507_350_000_000L, parse("3507.35 6234.90\n"));
        for (String other : List.of("", "3507", "3507 6234", "3507.3 1.0", "3507.351 1.0", "-1.00 1.00", "none")) {
            assertEquals(MachineClocks.UNKNOWN, parse(other), other);
        }
    }

    @Test
    void theOpenFileAdvances() {
        assumeTrue(Files.exists(Path.of("/proc/uptime")), "only Linux reports its uptime");
        long first = Uptime.nanos();
        assertNotEquals(MachineClocks.UNKNOWN, first);
        Eventually.until(() -> Uptime.nanos() > first);
    }
}
