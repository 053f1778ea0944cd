package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.engine.TimingKind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioReaderTest {
    private static Scenario parse(String text) {
        return ScenarioReader.parse("test", "test.yaml", text);
    }

    @Test
    void absentKeysHaveTheirDefaults() {
        Scenario scenario = parse("""
                agents: 20
                timing: network
                network: {loss: 0.25}
                faults:
                  - {kind: crash, at: 3, count: 2}
                  - {kind: partition, from: 5, to: 9, share: 0.5, oneWay: true}
                """);
        assertEquals(20, scenario.agents());
        assertEquals(20, scenario.places());
        assertEquals(TimingKind.NETWORK, scenario.timing());
        assertEquals(0.25, scenario.network().loss());
        assertEquals(Workload.ONE_UPDATE, scenario.workload());
        assertEquals(Expectations.ARRIVAL, scenario.expectations());
        assertEquals(
                List.of(Faults.crash(3, 2), new Fault.Partition(new Rounds(5, 9), 0.5, true, List.of())),
                scenario.faults());
    }

    @Test
    void aSwarmThatGrowsByAShareReachesTheRequestedSize() {
        Scenario growing = parse("""
                places: 50
                agents: 1
                roundsMax: 100
                bootstrap: seeds
                faults:
                  - {kind: join, from: 2, to: 9, perRound: 1, share: 0.5}
                """);
        Scenario larger = growing.withAgents(20);
        assertEquals(1, larger.agents());
        assertEquals(20, larger.places());
        // 1, 2, 3, 4, 6, 9, 13, 19, 20
        assertEquals(List.of(new Fault.Join(new Rounds(2, 10), 1, 0.5, false)), larger.faults());
        assertEquals(101, larger.roundsMax());
    }

    @Test
    void readsWhetherAgentsJoinThroughTheInitialOnes() {
        Scenario scenario = parse("""
                places: 150
                faults:
                  - {kind: join, from: 2, to: 9}
                  - {kind: join, from: 9, to: 12, first: true}
                """);
        assertEquals(
                List.of(new Fault.Join(new Rounds(2, 9), 1, 0, false), new Fault.Join(new Rounds(9, 12), 1, 0, true)),
                scenario.faults());
    }

    @Test
    void readsTheFaultsOfATree() {
        Scenario scenario = parse("""
                topology: hierarchical
                faults:
                  - {kind: crash, from: 3, to: 8, share: 0.25, of: leaders}
                  - {kind: crash, at: 4, of: zone}
                  - {kind: cut, from: 5, to: 9}
                """);
        assertEquals(
                List.of(
                        new Fault.Crash(new Rounds(3, 8), 0.25, 0, Fault.Victims.LEADERS, List.of()),
                        new Fault.Crash(new Rounds(4, 5), 0, 0, Fault.Victims.ZONE, List.of()),
                        new Fault.CutOff(new Rounds(5, 9))),
                scenario.faults());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "agnets: 5 | test.yaml:1:1: agnets: unknown | did you mean \"agents\"?",
                "agents: many | test.yaml:1:9: agents: expected a whole number | \"many\"",
                "agents: 0 | test.yaml:1:9: agents: expected a whole number from 1 | found \"0\"",
                "timing: network_ | test.yaml:1:9: timing: expected one of lockstep | did you mean \"network\"?",
                "network: {lost: 0.1} | test.yaml:1:11: network.lost: unknown | did you mean \"loss\"?",
                "network: {loss: 2} | test.yaml:1:17: network.loss: expected a number from 0 to 1 | found \"2\"",
                "faults: [{kind: crush}] | faults[0].kind: expected one of crash | did you mean \"crash\"?",
                "faults: [{at: 3}] | faults[0]: expected a kind | partition",
                "faults: [{kind: crash, at: 3, from: 2}] | faults[0]: expected either at, or from and to | at",
                "faults: [{kind: crash, count: 1, every: 524288, times: 8193}] | faults[0]: expected a last start | 1000000",
                "faults: [{kind: crash, of: leader}] | faults[0].of: expected one of agents | did you mean \"leaders\"?",
                "faults: [{kind: cut, to: 3}] | test.yaml:1:1:  | in a flat swarm",
                "faults: [{kind: crash, of: leaders, share: 1}] | test.yaml:1:1:  | in a flat swarm",
                "faults: [{kind: crash, of: leaders, count: 1}] | test.yaml:1:10: faults[0]:  | a share of the leaders",
                "faults: [{kind: crash, of: zone, share: 1}] | test.yaml:1:10: faults[0]:  | a zone crashes as a whole",
                "faults: [{kind: cut, share: 1}] | faults[0].share: unknown, expected one of kind | from, to",
                "settings: {tombstoneMillis: 1} | test.yaml: tombstone retention | below the minimum",
                "{topology: hierarchical, bootstrap: seeds, settings: {groupMax: 1}} | test.yaml: | must be 4 to 128",
                "faults: 3 | test.yaml:1:9: faults: expected a list | list",
                "agents: [ | test.yaml: | not YAML",
                "'' | test.yaml:1:1: the scenario: expected at least one key | the file is empty",
                "{faults: [{kind: crash, at: 100, count: 1}]} | faults[0] begins at round 100 | ends at round 100",
                "{agents: 9, places: 9, faults: [{kind: join, from: 1, to: 2}]} | faults[0] has agents join | no room for any",
                "{agents: 9, faults: [{kind: join, from: 1, to: 2, share: 1}]} | expected places | a join fault has a share",
                "expectations: {deadKnownWithinRounds: 5} | deadKnownWithinRounds has nothing to check | no fault crashes",
                "expectations: {keysGoneWithinRounds: 5} | keysGoneWithinRounds has nothing to check | deletes nothing",
                "expectations: {nearbyMates: 1} | nearbyMates has nothing to check | the swarm is flat",
                "faults: [{kind: restart, at: 3, every: 5}] | faults[0]: expected every and times together | times: 5",
                "{faults: [{kind: cut, from: 3, to: 4, every: 50, times: 9}], topology: hierarchical} | faults[0] begins for the last time at round 403 | ends at round 100",
                "faults: [{kind: leave, inTurn: true}] | test.yaml:1:10: faults[0]:  | inTurn needs a count",
                "network: {regions: {count: 2, names: [a, b]}} | network.regions: expected either count or names | names",
                "faults: [{kind: sleep}] | faults[0] hits no agent | a share or a count",
                "{faults: [{kind: sleep, region: [ab, ce]}], network: {regions: {names: [ab, cd]}}} | faults[0].region[1]: expected one of ab, cd | did you mean \"cd\"?",
                "{faults: [{kind: loss, region: b}], agents: 5, network: {regions: {names: [a, b], block: 5}}} | faults[0] affects b | which has no agents",
                "faults: [{kind: hostile, region: region-0}] | faults[0].region: unknown, expected one of kind | perRound",
                "network: {regions: {names: [a, a]}} | network.regions.names[1]: expected a name other than a | already",
                "network: {regions: {names: [a, b], ways: [{between: [a]}]}} | regions.ways[0]: expected either between | one each",
                "network: {regions: {names: [a, b], ways: [{from: a, to: a}]}} | ways[0]: expected two different regions | regions",
                "network: {regions: {names: [ab, cd], ways: [{from: ab, to: ce}]}} | ways[0].to: expected one of ab, cd | did you mean \"cd\"?",
                "network: {regions: {count: 2, ways: [{from: region-0, to: region-1}, {from: region-0, to: region-1}]}} | two ways | region 1",
                "faults: [*a] | faults[0]: expected an anchor &a | before this alias",
            })
    void anErrorGivesThePositionAndWhatWasExpected(String text, String start, String end) {
        String message = String.valueOf(assertThrows(ScenarioException.class, () -> parse(text)));
        assertTrue(message.contains(start) && message.contains(end), message);
    }

    @Test
    void reportsEveryInvalidValueButNoneThatFollowsFromOne() {
        String text = "agents: 0\nnetwork: {regions: {names: [a], block: 0}}\nfaults: [{kind: loss, region: a}]";
        assertEquals(
                List.of("agents", "network.regions.block"),
                assertThrows(ScenarioException.class, () -> parse(text))
                        .getMessage()
                        .lines()
                        .map(line -> line.split(": ", -1)[1])
                        .toList());
    }

    @Test
    void durationsHaveTheSyntaxOfTheConfiguration() {
        assertEquals(
                parse("program: {class: a.B, duration: 24h, timeout: 1500ms}"),
                parse("program: {class: a.B, duration: 1d, timeout: 1.5s}"));
    }

    @Test
    void namesANoBreakSpaceThatBreaksTheFile() {
        for (String text : List.of("agents:\u00A05\n", "seed: 1\nagents:\u00A05\nfanout: 2\n", "agents: \u00A05\n")) {
            String message = String.valueOf(assertThrows(ScenarioException.class, () -> parse(text)));
            assertTrue(message.contains("U+00A0 NO-BREAK SPACE is not a space in YAML"), message);
        }
        assertEquals("Main\u00A0Office", parse("summary: Main\u00A0Office").summary());
    }

    @Test
    void rejectsASecondDocument() {
        String text = "agents: 5\n---\nagents: 6\n";
        String message = String.valueOf(assertThrows(ScenarioException.class, () -> parse(text)));
        assertTrue(message.contains("test.yaml:3:1") && message.contains("a second document"), message);
    }

    @Test
    void resolvesAliasesAndMergeKeys() {
        Scenario scenario = parse("""
                faults:
                  - &one {kind: crash, at: 3, count: 2}
                  - {<<: *one, at: 7}
                  - *one
                """);
        assertEquals(List.of(Faults.crash(3, 2), Faults.crash(7, 2), Faults.crash(3, 2)), scenario.faults());
    }

    @Test
    void everyAndTimesRepeatAFault() {
        Scenario scenario = parse("""
                faults:
                  - {kind: leave, at: 5, count: 2, inTurn: true, every: 20, times: 3}
                  - {kind: restart, at: 12, every: 20, times: 2}
                """);
        assertEquals(
                List.of(
                        new Fault.Leave(Rounds.at(5), 0, 2, true, false, List.of()),
                        new Fault.Leave(Rounds.at(25), 0, 2, true, false, List.of()),
                        new Fault.Leave(Rounds.at(45), 0, 2, true, false, List.of()),
                        new Fault.Restart(12, false),
                        new Fault.Restart(32, false)),
                scenario.faults());
    }

    @Test
    void placesDefaultsToTheInitialAndJoiningAgents() {
        assertEquals(
                37,
                parse("{agents: 30, faults: [{kind: join, from: 2, to: 9}]}").places());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE"})
    void readsUtf8AndUtf16WithAByteOrderMark(String charset, @TempDir Path directory) throws IOException {
        String mark = charset.equals("UTF-16") ? "" : "\uFEFF"; // Java's UTF-16 encoder writes its own mark
        Path file = directory.resolve("saved.yaml");
        Files.writeString(file, mark + "agents: 7 # caf\u00E9\r\n", Charset.forName(charset));
        assertEquals(7, ScenarioReader.read(file.toString()).agents());
    }

    @Test
    void rejectsAFileInACodePage(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("saved.yaml");
        Files.writeString(file, "agents: 7 # caf\u00E9", StandardCharsets.ISO_8859_1);
        String message =
                String.valueOf(assertThrows(ScenarioException.class, () -> ScenarioReader.read(file.toString())));
        assertTrue(message.contains("saved.yaml, line 1, is not UTF-8"), message);
    }

    @Test
    void listsTheReadyScenariosForAnUnknownName() {
        String message = String.valueOf(assertThrows(ScenarioException.class, () -> ScenarioReader.read("clam")));
        assertTrue(message.contains("calm") && message.contains("partition-heals"), message);
    }
}
