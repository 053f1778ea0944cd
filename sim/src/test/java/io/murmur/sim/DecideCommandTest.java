package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecideCommandTest {
    private final StringWriter out = new StringWriter();

    @TempDir
    Path directory = Path.of("");

    private JsonNode decide(int exitCode, String options) throws IOException {
        Path file = directory.resolve("out.json");
        String[] command = ("decide --json " + file + " " + options).split(" ");
        assertEquals(exitCode, Main.command().setOut(new PrintWriter(out)).execute(command), out::toString);
        return new ObjectMapper().readTree(file.toFile());
    }

    @Test
    void decidesWithFewerThanAThirdByzantine() throws IOException {
        JsonNode all = decide(0, "--agents 10 --byzantine 0.3 --seeds 20");
        assertTrue(all.path("decided").asBoolean(), all::toPrettyString);
        assertEquals(20, all.path("runs").size());
        for (JsonNode run : all.path("runs")) {
            assertEquals(3, run.path("byzantine").asInt());
            assertTrue(run.path("rounds").asInt() > 0 && run.path("violations").isEmpty(), run::toPrettyString);
        }
    }

    @Test
    void reportsWhyAThirdOfByzantineVotersPreventsADecision() throws IOException {
        JsonNode run = decide(0, "--agents 10 --byzantine 4");
        assertFalse(run.path("decided").asBoolean(true), run::toPrettyString);
        assertTrue(run.path("why").asText().startsWith("4 of 10 voters lie, which is not less than a third"));
        assertEquals(0, run.path("rounds").asInt(-1));
    }

    @Test
    void twoDecidedBlocksAreFound() throws IOException {
        JsonNode all = decide(1, "--agents 10 --byzantine 6 --lies equivocate --seeds 3");
        assertFalse(all.path("decided").asBoolean(true), all::toPrettyString);
        assertTrue(all.findValuesAsText("why").stream().anyMatch(why -> why.contains("decides another block")));
    }

    @Test
    void theSameSeedIsTheSameRun() throws IOException {
        ObjectNode one = (ObjectNode) decide(0, "--agents 7 --byzantine 2 --seed 5");
        ObjectNode again = (ObjectNode) decide(0, "--agents 7 --byzantine 2 --seed 5");
        assertEquals(one.without("wallSeconds"), again.<ObjectNode>without("wallSeconds"));
    }

    @Test
    void aBrokenRuleFailsWithTheCommandThatReplaysIt() throws IOException {
        JsonNode run = decide(1, "--scenario low-quorum --seed 3");
        assertEquals("low-quorum", run.path("scenario").asText());
        assertEquals("low-quorum", run.path("breaks").path(0).asText());
        assertFalse(run.path("violations").isEmpty(), run::toPrettyString);
        String replay = "murmur sim decide --scenario low-quorum --agents 10 --seed 3";
        assertTrue(out.toString().contains(replay), out::toString);
    }

    @Test
    void runsWholeAgentsWithoutByzantineVoters() throws IOException {
        JsonNode run = decide(0, "--agents 7 --seed 3");
        assertEquals("decisions", run.path("mode").asText());
        assertTrue(run.path("decided").asBoolean() && run.path("rounds").asInt() > 0, run::toPrettyString);
        JsonNode agreement = decide(0, "--agents 7 --byzantine 0");
        assertEquals("agreement", agreement.path("mode").asText());
        agreement.fieldNames().forEachRemaining(field -> assertTrue(run.has(field), field));
    }

    @Test
    void theSameSeedDrawsTheSameTroubles() throws IOException {
        ObjectNode one = (ObjectNode) decide(0, "--troubles restart,partition,loss --seed 5");
        ObjectNode again = (ObjectNode) decide(0, "--troubles loss,restart,partition --seed 5");
        assertEquals(3, one.path("troubles").size());
        assertEquals(one.without("wallSeconds"), again.<ObjectNode>without("wallSeconds"));
    }

    @Test
    void aQuestionThatStaysOpenFailsWithTheCommandThatReplaysIt() throws IOException {
        Path file = Files.writeString(
                directory.resolve("lost.yaml"), "{questions: [{at: 1s}], faults: [{kind: crash, agents: [v2, v3]}]}");
        JsonNode run = decide(1, "--scenario " + file + " --seed 2");
        assertTrue(run.path("why").asText().contains("is left open at v0"), run::toPrettyString);
        assertTrue(out.toString().contains("lost.yaml --agents 4 --seed 2"), out::toString);
    }

    @Test
    void aScenarioFileGivesTheSameRunAsEquivalentOptions() throws IOException {
        Path file = directory.resolve("mine.yaml");
        Files.writeString(file, "liars: [{kind: equivocate, count: 2}]");
        ObjectNode options = (ObjectNode) decide(0, "--agents 7 --byzantine 2 --seed 5");
        ObjectNode scenario = (ObjectNode) decide(0, "--scenario " + file + " --agents 7 --seed 5");
        List<String> own = List.of("wallSeconds", "scenario", "breaks");
        assertEquals(options.without(own), scenario.<ObjectNode>without(own));
    }
}
