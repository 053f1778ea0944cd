package io.murmur.sidecar.trouble;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.picture.Draw;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trouble.Row.ExpectedAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Renders every dashboard during a failure to {@code target/pictures}, for inspection and for the manual.
 *
 * <p>{@code -Dmurmur.pace=1} uses the shipped intervals.
 */
@Tag("campaign")
class PicturesIT {
    private static final List<String> SEEN =
            List.of("killed", "parted evenly", "no leader", "flood of writes", "Collector away");
    private static final Path DASHBOARDS = Path.of("../../telemetry-schema/dashboards");
    private static final Path PICTURES = Path.of("target", "pictures");
    private static final Speedup PACE = new Speedup(Integer.getInteger("murmur.pace", 5));
    /** The length of the healthy phase, and of the failure that follows. */
    private static final Duration PHASE = Duration.ofMinutes(4);

    private static final Duration SCRAPE = Duration.ofSeconds(15);
    private static final String WRITER = "ada";
    private static final int NOTES = 20;
    private static final int NOTE_BYTES = 100;

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void findPrograms() {
        Program.onThePath("prometheus");
        Program.onThePath("otelcol");
    }

    static Stream<Row> seen() {
        return AlertMatrix.TROUBLES.stream().filter(row -> SEEN.contains(row.name()));
    }

    @ParameterizedTest
    @MethodSource("seen")
    void theOverviewNamesTheTroubleAndNoPanelFails(Row row) throws Exception {
        Path pictures = Files.createDirectories(PICTURES.resolve(row.name().replace(' ', '-')));
        try (Deployment deployment = new Deployment(directory, row.layout(), PACE)) {
            deployment.start();
            runPhase(deployment);
            row.inject().run(deployment);
            runPhase(deployment);
            Draw.main(
                    deployment.prometheus().address(),
                    dashboards().toString(),
                    pictures.toString(),
                    Long.toString(PACE.of(PHASE).multipliedBy(2).toSeconds()),
                    Long.toString(PACE.of(SCRAPE).toSeconds()));
        }
        for (Path dashboard : list(DASHBOARDS)) {
            String drawn = dashboard.getFileName().toString().replace(".json", ".svg");
            assertFalse(Files.readString(pictures.resolve(drawn)).contains("Error: "), drawn);
        }
        String overview = Files.readString(pictures.resolve("overview.svg"));
        for (ExpectedAlert expected : row.expectedAlerts()) {
            assertTrue(overview.contains(expected.alert()), expected.alert());
        }
    }

    /** Waits for one phase, writing occasionally as an application would. */
    private static void runPhase(Deployment deployment) throws Exception {
        AlertMonitor monitor = new AlertMonitor(deployment.prometheus());
        int count = 0;
        do {
            deployment.machine(WRITER).put("note-" + count++ % NOTES, new byte[NOTE_BYTES]);
        } while (monitor.elapsed().compareTo(PACE.of(PHASE)) < 0 && monitor.pause());
    }

    /** Writes copies of the dashboards with shortened durations. */
    private Path dashboards() throws IOException {
        ObjectMapper json = new ObjectMapper();
        Path paced = Files.createDirectory(directory.resolve("dashboards"));
        for (Path file : list(DASHBOARDS)) {
            JsonNode dashboard = json.readTree(file.toFile());
            for (JsonNode target : dashboard.findParents("expr")) {
                ((ObjectNode) target).put("expr", PACE.of(target.get("expr").asText()));
            }
            json.writeValue(paced.resolve(file.getFileName()).toFile(), dashboard);
        }
        return paced;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
