package io.murmur.sidecar.feature.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.config.Config;
import io.murmur.config.Config.LogFormat;
import io.murmur.config.Config.LogLevel;
import io.murmur.protocol.testing.Eventually;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConsoleTest {
    private final StringWriter out = new StringWriter();
    private long now;

    private Console console(LogFormat format, LogLevel level) {
        return new Console(new PrintWriter(out), new Config.Log(format, level), () -> now);
    }

    private static LogRecord line(Level level, String message, Object... parameters) {
        LogRecord line = new LogRecord(level, message);
        line.setLoggerName("io.murmur.test");
        line.setParameters(parameters);
        return line;
    }

    private List<String> printed() {
        return out.toString().lines().toList();
    }

    @Test
    void printsTimeLevelAndMessageOnOneLine() {
        try (Console console = console(LogFormat.PLAIN, LogLevel.INFO)) {
            console.publish(line(Level.WARNING, "{0} is dead", "ben"));
            console.publish(line(Level.FINE, "not wanted"));
        }
        assertEquals(1, printed().size(), out.toString());
        String line = printed().getFirst();
        assertTrue(line.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z WARNING ben is dead"), line);
    }

    @Test
    void neitherAStackTraceNorAMemberNameAddsASecondLine() {
        try (Console console = console(LogFormat.PLAIN, LogLevel.INFO)) {
            LogRecord error = line(Level.SEVERE, "the kernel failed");
            error.setThrown(new IllegalStateException("wrapped", new IllegalArgumentException("two\nlines")));
            console.publish(error);
            console.publish(line(Level.INFO, "{0} joined", "eve\r\n2026 ERROR forged\u001b[31m"));
        }
        assertEquals(2, printed().size(), out.toString());
        String traced =
                "the kernel failed (java.lang.IllegalArgumentException: two lines at io.murmur.sidecar.feature.log.Con";
        assertTrue(printed().getFirst().contains(traced), out.toString());
        assertFalse(out.toString().contains("\u001b"));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLogThatNobodyReadsBlocksNoCallerAndReportsItsDroppedLines() {
        try (Console console = console(LogFormat.PLAIN, LogLevel.INFO)) {
            synchronized (out) { // a PrintWriter locks its target
                for (int i = 0; i < 1 + LogWriter.QUEUED_MAX + 7; i++) {
                    now += RepeatFilter.WINDOW_NANOS;
                    console.publish(line(Level.INFO, "unread"));
                }
            }
            Eventually.until(() -> printed().size() == 1 + LogWriter.QUEUED_MAX);
            console.publish(line(Level.INFO, "read again"));
        }
        assertTrue(printed().get(1 + LogWriter.QUEUED_MAX).endsWith("lines dropped while the log was not read: 7"));
        assertTrue(printed().getLast().endsWith("read again"));
    }

    @Test
    void aRepeatedLineIsPrintedOnceAMinuteWithItsCount() {
        try (Console console = console(LogFormat.PLAIN, LogLevel.INFO)) {
            for (int i = 0; i < 300; i++) {
                console.publish(line(Level.SEVERE, "the disk is full"));
            }
            assertEquals(1, printed().size(), out.toString());
            now += RepeatFilter.WINDOW_NANOS;
            console.printSummaries();
            assertEquals(2, printed().size(), out.toString());
            assertTrue(printed().getLast().endsWith("suppressed 299 in the last minute, such as: the disk is full"));
            console.publish(line(Level.SEVERE, "the disk is full"));
            assertEquals(3, printed().size(), out.toString());
        }
    }

    @Test
    void linesThatDifferOnlyInAParameterAreRateLimited() {
        try (Console console = console(LogFormat.PLAIN, LogLevel.INFO)) {
            for (int i = 0; i < 1_000; i++) {
                console.publish(line(Level.WARNING, "{0} does not answer", "agent" + i));
            }
            console.publish(line(Level.INFO, "something else"));
        }
        assertEquals(RepeatFilter.DISTINCT_MAX + 2, printed().size(), out.toString());
        assertTrue(
                printed().getLast().endsWith("suppressed 990 in the last minute, such as: agent999 does not answer"));
    }

    @Test
    void theNumberOfOpenWindowsIsBounded() {
        try (Console console = console(LogFormat.PLAIN, LogLevel.INFO)) {
            for (int i = 0; i < 3 * RepeatFilter.KINDS_MAX; i++) {
                console.publish(line(Level.INFO, "kind " + i));
                console.publish(line(Level.INFO, "kind " + i));
            }
            long summaries = printed().stream()
                    .filter(line -> line.contains("suppressed 1 in"))
                    .count();
            assertTrue(summaries >= 2 * RepeatFilter.KINDS_MAX - 1, summaries + " windows closed early");
        }
    }

    @Test
    void jsonIsOneObjectPerLineAndIncludesTheException() throws Exception {
        try (Console console = console(LogFormat.JSON, LogLevel.DEBUG)) {
            LogRecord error = line(Level.FINE, "a \"quoted\" {0}", "thing\n");
            error.setThrown(new IllegalStateException("broken"));
            console.publish(error);
        }
        assertEquals(1, printed().size(), out.toString());
        JsonNode line = new ObjectMapper().readTree(printed().getFirst());
        assertEquals("DEBUG", line.get("level").asText());
        assertEquals("a \"quoted\" thing\n", line.get("message").asText());
        assertEquals("io.murmur.test", line.get("logger").asText());
        assertTrue(line.get("exception").asText().startsWith("java.lang.IllegalStateException: broken"));
    }
}
