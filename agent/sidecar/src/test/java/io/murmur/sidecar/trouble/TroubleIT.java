package io.murmur.sidecar.trouble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the matrix of failures and alerts. Appends the timings to {@code target/troubles.md}.
 *
 * <p>{@code -Dmurmur.pace=1} runs the campaign at the shipped intervals, and {@code -Dmurmur.rows=killed,frozen}
 * selects rows.
 */
@Tag("slow")
class TroubleIT {
    private static final Speedup PACE = new Speedup(Integer.getInteger("murmur.pace", 15));
    private static final Path TABLE = Path.of("target", "troubles.md");
    private static final List<String> QUICK = List.of("killed");
    /** Longer than any alert's pending period. */
    private static final Duration HOLD = Duration.ofMinutes(Integer.getInteger("murmur.hold", 12));

    @TempDir
    private static Path directory = Path.of("");

    private static @Nullable Deployment deployment;

    @BeforeAll
    static void findPrograms() {
        Program.onThePath("prometheus");
        Program.onThePath("otelcol");
    }

    static Stream<Row> quick() {
        return AlertMatrix.TROUBLES.stream().filter(row -> QUICK.contains(row.name()));
    }

    static Stream<Row> all() {
        List<String> wanted = List.of(System.getProperty("murmur.rows", "").split(",", -1));
        return Stream.concat(AlertMatrix.TROUBLES.stream(), AlertMatrix.HEALTHY.stream())
                .filter(row -> wanted.equals(List.of("")) || wanted.contains(row.name()));
    }

    @ParameterizedTest
    @MethodSource("quick")
    void theRightAlertFiresAndEndsWithTheTrouble(Row row) throws Exception {
        run(row, Duration.ZERO);
    }

    @ParameterizedTest
    @MethodSource("all")
    @Tag("campaign")
    void theRightAlertsFireAndNoOther(Row row) throws Exception {
        run(row, HOLD);
    }

    private void run(Row row, Duration hold) throws Exception {
        assumeTrue(
                !row.needsDisk() || Disk.possible(directory),
                "skipped: this system does not let its users mount a file system of their own (unshare --map-root-user)");
        RowRunner.Report report = RowRunner.run(row, deployment(row), PACE, hold);
        note(report.lines());
        assertEquals(List.of(), report.faults(), row.name());
    }

    /** Reuses the previous row's deployment if possible, because starting a swarm takes most of a row's time. */
    private static Deployment deployment(Row row) throws Exception {
        if (deployment == null || !deployment.suits(row)) {
            close();
            Deployment next = new Deployment(Files.createTempDirectory(directory, "deployment"), row.layout(), PACE);
            try {
                next.start();
            } catch (Exception | AssertionError e) {
                next.close();
                throw e;
            }
            deployment = next;
        }
        return deployment;
    }

    @AfterAll
    static void close() throws IOException {
        if (deployment != null) {
            deployment.close();
            deployment = null;
        }
    }

    private static void note(List<String> lines) throws IOException {
        Files.write(TABLE, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
