package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LikeRealTest {
    private final StringWriter out = new StringWriter();

    @TempDir
    private Path directory = Path.of("");

    private int run(String... arguments) {
        return Simulator.run(out, arguments);
    }

    /** Returns the forecast for ten agents with these settings. */
    private JsonNode swarm(String settings, String... options) throws IOException {
        Path config = Files.writeString(directory.resolve("murmur.yaml"), settings);
        Path json = directory.resolve("out.json");
        String command = "--like " + config + " --agents 10 --json " + json + " " + String.join(" ", options);
        assertEquals(0, run(command.strip().split(" ")), out::toString);
        return new ObjectMapper().readTree(json.toFile()).path("swarms").path(0);
    }

    @Test
    void theForecastUsesTheAgentsSettings() throws IOException {
        double normal = swarm("gossip: {fanout: 3}").path("deathMillis").path(0).asDouble();
        double slow = swarm("membership: {probeInterval: 4s, suspicionScale: 20}")
                .path("deathMillis")
                .path(0)
                .asDouble();
        assertTrue(normal > 100 && slow > 3 * normal, normal + " and " + slow + " ms to detect a failure");
    }

    @Test
    void aTreeFailsOverWithinThreeSeconds() throws IOException {
        JsonNode leaders = swarm("swarm: {topology: hierarchical}\nlog: {level: debug}\n", "--zones", "2")
                .path("leaderMillis");
        assertEquals(2, leaders.size());
        leaders.forEach(millis -> assertTrue(millis.asDouble() > 300 && millis.asDouble() < 3_000, leaders::toString));
        assertTrue(out.toString().contains("Ignored settings (no effect on the simulation): log.level"), out::toString);
    }

    @Test
    void forecastsASwarmOfTwoAgents() throws IOException {
        Path config = Files.writeString(directory.resolve("murmur.yaml"), "gossip: {fanout: 3}");
        assertEquals(0, run("--like", config.toString(), "--agents", "2"), out::toString);
        assertTrue(out.toString().matches("(?s).*write reaches all agents +\\d.*"), out::toString);
    }

    @Test
    void aSmallCacheOfPairKeysCostsGreetings() throws IOException {
        double plain =
                swarm("gossip: {fanout: 3}").path("datagramsPerSecond").path(0).asDouble();
        double greeting = swarm("security: {envelopeMin: 3, sendersMax: 2}")
                .path("datagramsPerSecond")
                .path(0)
                .asDouble();

        assertTrue(greeting > 1.2 * plain, plain + " and " + greeting + " datagrams per second");
        assertFalse(out.toString().contains("Ignored settings (no effect on the simulation): security"), out::toString);
    }

    @Test
    void aSweepVariesTheShareOfLiars() throws IOException {
        Path csv = directory.resolve("out.csv");
        assertEquals(
                0,
                run(("--agents 200 --sweep liars=0,0.5 --sweep behaviour=silent --runs 2 --csv " + csv).split(" ")),
                out::toString);
        List<Double> rounds = Files.readAllLines(csv).stream()
                .skip(1)
                .map(row -> Double.valueOf(row.split(",", -1)[4]))
                .toList();
        assertTrue(rounds.get(0) < rounds.get(1), rounds::toString);
    }

    @Test
    void aSweepHasARowForEveryCombination() throws IOException {
        Path csv = directory.resolve("out.csv");
        String command = "--agents 30 --sweep fanout=2..3 --sweep loss=0,0.2 --runs 2 --csv " + csv;
        assertEquals(0, run(command.split(" ")), out::toString);
        List<String> rows = Files.readAllLines(csv);
        assertTrue(rows.getFirst().startsWith("fanout,loss,runs,rounds_runs,rounds_mean,"), rows::toString);
        assertEquals(
                List.of("2,0,2", "2,0.2,2", "3,0,2", "3,0.2,2"),
                rows.stream()
                        .skip(1)
                        .map(row -> row.replaceAll("^([^,]*,[^,]*,[^,]*).*", "$1"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--like no/such/file.yaml",
                "--like FILE --timing lockstep",
                "--like FILE --scenario calm",
                "--like FILE --zones 0",
                "--like FILE --agents 10 --zones 11",
                "--like FILE --latency soon",
                "--like FILE --latency 0ms",
                "--zones 3",
                "--csv out.csv",
                "--sweep fanot=2..4",
                "--fanout 3 --sweep fanout=2..4",
                "--sweep loss=0,2",
                "--sweep loss=some",
                "--sweep fanout=2..4 --model rumor",
                "--sweep fanout=2 --json FILE",
                "--like FILE --sweep gossip.intervall=1s",
                "--like FILE --sweep gossip.interval=soon",
                "--like FILE --sweep log.level=info,debug"
            })
    void rejectsInvalidForecastAndSweepOptions(String command) throws IOException {
        Path config = Files.writeString(directory.resolve("murmur.yaml"), "gossip: {fanout: 3}");
        assertEquals(2, run(command.replace("FILE", config.toString()).split(" ")), out::toString);
        assertEquals(2, out.toString().lines().count(), out::toString);
    }
}
