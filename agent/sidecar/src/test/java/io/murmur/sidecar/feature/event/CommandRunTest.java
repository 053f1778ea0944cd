package io.murmur.sidecar.feature.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigDuration;
import io.murmur.config.HandlerSpec;
import io.murmur.config.HandlerTrigger;
import io.murmur.sidecar.os.process.Processes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Commands that print too much, hang, or leave processes behind. */
@NullMarked
@Timeout(30)
class CommandRunTest {
    private static CommandRun.Result run(String within, String... command) throws Exception {
        HandlerSpec handler = new HandlerSpec(HandlerTrigger.EVENT, "", List.of(command), ConfigDuration.parse(within));
        return CommandRun.of(handler, Occurrence.of(HandlerTrigger.EVENT, Map.of("name", "deploy")), null);
    }

    @Test
    void outputIsTruncated() throws Exception {
        CommandRun.Result result = run("20s", "sh", "-c", "head -c 1000000 /dev/zero; echo oh >&2; exit 3");
        assertEquals(3, result.code());
        assertEquals(CapturedOutput.BYTES_MAX, result.output().length());
        assertEquals("oh\n", new String(result.errors().toArray(), StandardCharsets.UTF_8));
    }

    @Test
    void aHangingCommandTimesOut() throws Exception {
        CommandRun.Result result = run("2s", "sh", "-c", "echo before; sleep 1000");
        assertTrue(result.timedOut());
        assertEquals("before\n", new String(result.output().toArray(), StandardCharsets.UTF_8));
    }

    @Test
    @Tag("slow")
    void aTimeoutKillsBackgroundProcessesToo() throws Exception {
        CommandRun.Result result = run("2s", "sh", "-c", "(sleep 300 & echo $!); sleep 300");
        assertTrue(result.timedOut());
        assertTrue(result.output().length() > 0);
        Processes.awaitEnd(new String(result.output().toArray(), StandardCharsets.UTF_8));
    }

    @Test
    void aRunDoesNotWaitForBackgroundProcesses() throws Exception {
        CommandRun.Result result = run("20s", "sh", "-c", "sleep 60 & echo $!");
        assertEquals(0, result.code());
        long left = Long.parseLong(new String(result.output().toArray(), StandardCharsets.UTF_8).strip());
        assertTrue(ProcessHandle.of(left).orElseThrow().destroy());
    }
}
