package io.murmur.sidecar.trouble;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.picture.Draw;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trouble.Row.Alarm;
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
 * What an operator sees of a trouble. Every dashboard is drawn to {@code target/pictures}, to be looked at.
 *
 * <p>{@code -Dmurmur.pace=1} draws them with the users' own time constants.
 */
@Tag("campaign")
class PicturesIT {
    private static final List<String> SEEN =
            List.of("killed", "parted evenly", "no leader", "flood of writes", "Collector away");
    private static final Path DASHBOARDS = Path.of("../../telemetry-schema/dashboards");
    private static final Path PICTURES = Path.of("target", "pictures");
    private static final Pace PACE = new Pace(Integer.getInteger("murmur.pace", 5));
    /** How long all is well, and then the trouble lasts. */
    private static final Duration EACH = Duration.ofMinutes(4);

    private static final Duration SCRAPE = Duration.ofSeconds(15);
    private static final String WRITER = "ada";
    private static final int NOTES = 20;
    private static final int NOTE_BYTES = 100;

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void findPrograms() {
        Program.onThePath("prometheus");
        Program.onThePath("otelcol");
    }

    static Stream<Row> seen() {
        return Matrix.TROUBLES.stream().filter(row -> SEEN.contains(row.name()));
    }

    @ParameterizedTest
    @MethodSource("seen")
    void theOverviewNamesTheTroubleAndNoPanelFails(Row row) throws Exception {
        Path pictures = Files.createDirectories(PICTURES.resolve(row.name().replace(' ', '-')));
        try (Scene scene = new Scene(folder, row.setting(), PACE)) {
            scene.start();
            pass(scene);
            row.provoke().take(scene);
            pass(scene);
            Draw.main(
                    scene.prometheus().address(),
                    dashboards().toString(),
                    pictures.toString(),
                    Long.toString(PACE.of(EACH).multipliedBy(2).toSeconds()),
                    Long.toString(PACE.of(SCRAPE).toSeconds()));
        }
        for (Path dashboard : list(DASHBOARDS)) {
            String drawn = dashboard.getFileName().toString().replace(".json", ".svg");
            assertFalse(Files.readString(pictures.resolve(drawn)).contains("Error: "), drawn);
        }
        String overview = Files.readString(pictures.resolve("overview.svg"));
        for (Alarm alarm : row.alarms()) {
            assertTrue(overview.contains(alarm.alert()), alarm.alert());
        }
    }

    /** Lets time go by, while an application writes now and then. */
    private static void pass(Scene scene) throws Exception {
        Watch watch = new Watch(scene.prometheus());
        int count = 0;
        do {
            scene.machine(WRITER).put("note-" + count++ % NOTES, new byte[NOTE_BYTES]);
        } while (watch.elapsed().compareTo(PACE.of(EACH)) < 0 && watch.waits());
    }

    /** The users' dashboards at this pace. */
    private Path dashboards() throws IOException {
        ObjectMapper json = new ObjectMapper();
        Path paced = Files.createDirectory(folder.resolve("dashboards"));
        for (Path file : list(DASHBOARDS)) {
            JsonNode dashboard = json.readTree(file.toFile());
            for (JsonNode target : dashboard.findParents("expr")) {
                ((ObjectNode) target).put("expr", PACE.of(target.get("expr").asText()));
            }
            json.writeValue(paced.resolve(file.getFileName()).toFile(), dashboard);
        }
        return paced;
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
