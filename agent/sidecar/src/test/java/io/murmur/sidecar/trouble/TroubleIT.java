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
 * The matrix of troubles and alerts. What was measured is added to {@code target/troubles.md}.
 *
 * <p>{@code -Dmurmur.pace=1} runs the campaign with the users' own time constants, {@code -Dmurmur.rows=killed,frozen} some of
 * its rows.
 */
class TroubleIT {
    private static final Pace PACE = new Pace(Integer.getInteger("murmur.pace", 15));
    private static final Path TABLE = Path.of("target", "troubles.md");
    private static final List<String> QUICK = List.of("killed");
    /** Longer than anything must last before an alert fires. */
    private static final Duration HOLD = Duration.ofMinutes(Integer.getInteger("murmur.hold", 12));

    @TempDir
    private static Path folder = Path.of("");

    private static @Nullable Scene scene;

    @BeforeAll
    static void findPrograms() {
        Program.onThePath("prometheus");
        Program.onThePath("otelcol");
    }

    static Stream<Row> quick() {
        return Matrix.TROUBLES.stream().filter(row -> QUICK.contains(row.name()));
    }

    static Stream<Row> all() {
        List<String> wanted = List.of(System.getProperty("murmur.rows", "").split(",", -1));
        return Stream.concat(Matrix.TROUBLES.stream(), Matrix.HEALTHY.stream())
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
                !row.needsDisk() || Disk.possible(folder),
                "skipped: this system does not let its users mount a file system of their own (unshare --map-root-user)");
        Trial.Report report = Trial.run(row, scene(row), PACE, hold);
        note(report.lines());
        assertEquals(List.of(), report.faults(), row.name());
    }

    /** The last row's, if that left it as it was; starting a swarm takes most of the time of a row. */
    private static Scene scene(Row row) throws Exception {
        if (scene == null || !scene.suits(row)) {
            close();
            Scene next = new Scene(Files.createTempDirectory(folder, "scene"), row.setting(), PACE);
            try {
                next.start();
            } catch (Exception | AssertionError e) {
                next.close();
                throw e;
            }
            scene = next;
        }
        return scene;
    }

    @AfterAll
    static void close() throws IOException {
        if (scene != null) {
            scene.close();
            scene = null;
        }
    }

    private static void note(List<String> lines) throws IOException {
        Files.write(TABLE, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
