package io.murmur.protocol.testing;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Adds signs of CPU starvation to the message of a failed {@code *IT}: agents' warnings since the previous test, and the
 * share of a core that a thread gets right after the failure. Only the latter covers a ledger without a sidecar, which
 * does not warn. JUnit detects this extension on the class path.
 */
public final class Starvation
        implements BeforeAllCallback,
                AfterEachCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    /** A parallel build alone may halve a thread's share. */
    private static final double SHARE_MIN = 1.0 / 3;

    /** Spans several periods of a CPU quota. */
    private static final long SPIN_NANOS = 500_000_000L;

    private static final Pattern WARNING = Pattern.compile("runs up to \\S+ s late");
    private static final Logger TROUBLES = Logger.getLogger("io.murmur.sidecar.health.Troubles");
    private static final Set<String> WARNINGS = ConcurrentHashMap.newKeySet();

    /** The logs of child processes, and the offset at which the current test starts in each. */
    private static final Map<Path, Long> LOGS = new ConcurrentHashMap<>();

    static {
        TROUBLES.setFilter(line -> {
            warnings("an agent", String.valueOf(line.getMessage())).forEach(WARNINGS::add);
            return true;
        });
    }

    /** Includes the warnings that a child process appends to this file. */
    public static void watch(Path log) {
        LOGS.putIfAbsent(log, log.toFile().length());
    }

    /** Returns a failure that names the signs of starvation, or the same one if there are none. */
    public static Throwable explain(Throwable failure, double coreShare) {
        Set<String> signs = new TreeSet<>(WARNINGS);
        LOGS.forEach((log, offset) ->
                warnings("an agent in " + log.getFileName(), tail(log, offset)).forEach(signs::add));
        if (coreShare < SHARE_MIN) {
            signs.add("a busy thread gets " + Math.round(100 * coreShare) + " % of a core");
        }
        if (signs.isEmpty()) {
            return failure;
        }
        Throwable explained = new AssertionError("[starved: " + String.join("; ", signs) + "] " + failure, failure);
        explained.setStackTrace(failure.getStackTrace()); // Maven's summary takes the test's line from it
        return explained;
    }

    private static Stream<String> warnings(String who, String log) {
        return WARNING.matcher(log).results().map(found -> who + " " + found.group());
    }

    private static String tail(Path log, long offset) {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(offset);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return ""; // a deleted log must not hide the failure
        }
    }

    /** Spins, because the scheduler wakes a sleeping thread on time even on a full machine. */
    private static double coreShare() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuNanos = threads.getCurrentThreadCpuTime();
        long start = System.nanoTime();
        while (System.nanoTime() - start < SPIN_NANOS) {
            Thread.onSpinWait();
        }
        return (double) (threads.getCurrentThreadCpuTime() - cpuNanos) / (System.nanoTime() - start);
    }

    private static Throwable handle(ExtensionContext context, Throwable thrown) {
        boolean realTime =
                context.getRequiredTestClass().getNestHost().getName().endsWith("IT");
        return realTime && !(thrown instanceof TestAbortedException) ? explain(thrown, coreShare()) : thrown;
    }

    private static void reset() {
        WARNINGS.clear();
        LOGS.keySet().removeIf(Files::notExists);
        LOGS.replaceAll((log, _) -> log.toFile().length());
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        reset();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        reset();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw handle(context, thrown);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw handle(context, thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw handle(context, thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw handle(context, thrown);
    }
}
