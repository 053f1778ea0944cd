package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.manual.Page;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual documents exactly the fields that a result has. */
@Tag("slow")
class ResultFieldsScenarioTest {
    /** Objects whose contents are documented elsewhere or supplied by the user. */
    private static final Set<String> OPAQUE = Set.of(
            "given",
            "settings",
            "agentSettings",
            "treeSettings",
            "faults",
            "load",
            "phaseSeconds",
            "availability",
            "coverage",
            "cutOff",
            "flood",
            "jobs",
            "operations",
            "footprints",
            "tracing.metrics.attributes");

    private static final Pattern CODE = Pattern.compile("`([\\w.]+)`");

    private static final String FORMS_A_TREE = """
        agents: 40
        bootstrap: seeds
        topology: hierarchical
        workload: {from: 60}
        operations: [{kind: tally, at: 60}, {kind: measure, at: 60, rounds: 1}]
        expectations: {groupsWithinRounds: 80, oneTreeWithinRounds: 80}
        """;

    @TempDir
    private Path directory = Path.of("");

    private JsonNode result(String... options) throws IOException {
        StringWriter out = new StringWriter();
        String[] command = new String[options.length + 2];
        System.arraycopy(options, 0, command, 2, options.length);
        command[0] = "--json";
        command[1] = directory.resolve("out.json").toString();
        assertEquals(0, Main.command().setOut(new PrintWriter(out)).execute(command), out::toString);
        return new ObjectMapper().readTree(Path.of(command[1]).toFile());
    }

    private static void collect(String path, JsonNode node, Set<String> fields) {
        if (!path.isEmpty() && !path.equals("runs") && (node.isObject() || !node.isContainerNode())) {
            fields.add(path);
        }
        if (node.isArray()) {
            node.forEach(each -> collect(path.equals("runs") ? "" : path, each, fields));
            fields.add(path);
        }
        if (node.isObject() && !OPAQUE.contains(path)) {
            String prefix = path.isEmpty() ? "" : path + ".";
            node.properties().forEach(field -> collect(prefix + field.getKey(), field.getValue(), fields));
        }
    }

    private static Set<String> documented() throws IOException {
        String page = Files.readString(Page.root().resolve("docs/reference/scenarios.md"));
        String section = page.substring(page.indexOf("\n## JSON result"), page.indexOf("\n## JSON of forecasts"));
        return section.lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> CODE.matcher(line.split("\\|", -1)[1]).results())
                .map((MatchResult code) -> code.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theManualHasEveryField() throws IOException {
        String tree =
                Files.writeString(directory.resolve("tree.yaml"), FORMS_A_TREE).toString();
        Set<String> written = new TreeSet<>();
        collect("", result("--scenario", tree, "--tracing", "counted"), written);
        collect("", result("--agents", "20", "--runs", "2", "--tracing", "all"), written);
        collect("", result("--scenario", "jobs"), written);
        collect("", result("--scenario", "tree-flood"), written);
        collect(
                "",
                result("--agents", "20", "--with", "timing=network,machines.agents=10,workload.from=5,workload.to=5"),
                written);

        // objects that the manual documents field by field
        written.removeAll(Set.of("rounds", "millis", "updates", "tracing", "tracing.spans", "tracing.metrics", "runs"));
        Set<String> documented = documented();
        documented.remove("interruptedAfterRuns"); // there was no interrupt
        assertEquals(documented, written);
    }

    @Test
    @Tag("slow")
    void aResultRecordsItsInputs() throws IOException {
        String text = "agents: 30\nnetwork: {loss: 0.02}\nworkload: {valueBytes: 7}\n";
        String file = Files.writeString(directory.resolve("mine.yaml"), text).toString();
        JsonNode result = result("--scenario", file, "--fanout", "4", "--seed", "9");

        assertEquals(Build.VERSION, result.get("version").asText());
        assertEquals(text, result.get("scenarioText").asText());
        assertEquals(9, result.get("seed").asLong());
        assertEquals(4, result.at("/settings/fanout").asInt(), "an option wins");
        assertEquals(7, result.at("/settings/workload/valueBytes").asInt());
        assertEquals(0.02, result.at("/settings/network/loss").asDouble());
        assertEquals("lognormal", result.at("/settings/network/latency/kind").asText(), "a default");
        assertEquals(
                200_000_000, result.at("/agentSettings/gossip/intervalNanos").asLong());
        assertNotNull(result.get("treeSettings"));
        assertTrue(result.get("treeSettings").isNull(), "the swarm is flat");
    }
}
