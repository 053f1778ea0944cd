package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manual and {@code --print-scenario} document every scenario key. */
class ScenarioKeysPageTest {
    private static final String TREE = "topology: hierarchical\n";

    /**
     * One mapping of a scenario.
     *
     * @param text a scenario with an unknown key in that mapping
     * @param known the keys that are documented for it
     */
    record Mapping(String text, List<Key<?>> known) {}

    @Test
    void theManualHasEveryKey() throws IOException {
        Page.of("docs/reference/scenarios.md").mustHold("the keys of a scenario", ScenarioKeysPage.text());
    }

    static List<Mapping> mappings() {
        List<Mapping> mappings = new ArrayList<>();
        List<Key<?>> root = new ArrayList<>(ScenarioKeys.SWARM);
        mappings.add(new Mapping("zzz: 1", root));
        for (KeyGroup<?> group : List.of(
                ScenarioKeys.SETTINGS,
                ScenarioKeys.WORKLOAD,
                OperationKeys.FACTS,
                NetworkKeys.NETWORK,
                MachineKeys.MACHINES,
                JobKeys.JOBS,
                FloodKeys.FLOOD,
                ExpectationKeys.EXPECTATIONS)) {
            mappings.add(new Mapping(group.name() + ": {zzz: 1}", group.keys()));
        }
        for (KeyGroup<?> kind : OperationKeys.KINDS) {
            mappings.add(new Mapping(TREE + "operations: [{kind: " + kind.name() + ", zzz: 1}]", kind.keys()));
        }
        mappings.add(
                new Mapping(TREE + "operations: [{kind: tally, expect: {zzz: 1}}]", OperationKeys.EXPECTED.keys()));
        for (KeyGroup<?> kind : FaultKeys.KINDS) {
            mappings.add(new Mapping(TREE + "faults: [{kind: " + kind.name() + ", zzz: 1}]", kind.keys()));
        }
        mappings.add(new Mapping(
                "network: {regions: {zzz: 1}}", NetworkKeys.REGIONS.help().keys()));
        mappings.add(new Mapping(
                "network: {regions: {count: 2, ways: [{from: region-0, to: region-1, zzz: 1}]}}",
                NetworkKeys.WAYS.help().keys()));
        for (KeyGroup<?> kind : NetworkKeys.LATENCY_KINDS) {
            mappings.add(new Mapping("network: {latency: {kind: " + kind.name() + ", zzz: 1}}", kind.keys()));
        }
        return mappings;
    }

    /** The error for an unknown key lists all keys that the reader accepts. */
    @ParameterizedTest
    @MethodSource("mappings")
    void theReaderAcceptsExactlyTheDocumentedKeys(Mapping mapping) {
        String message = String.valueOf(
                assertThrows(ScenarioException.class, () -> ScenarioReader.parse("test", "test.yaml", mapping.text)));
        List<String> sections = List.of(
                "kind",
                "settings",
                "network",
                "machines",
                "workload",
                "jobs",
                "flood",
                "program",
                "facts",
                "operations",
                "faults",
                "expectations");
        List<String> known = Stream.of(message.replaceAll("(?s).*expected one of |; did you mean.*", "")
                        .split(", "))
                .filter(name -> !sections.contains(name))
                .sorted()
                .toList();
        assertEquals(mapping.known.stream().map(Key::name).sorted().toList(), known, message);
        mapping.known.forEach(key -> assertFalse(key.help().meaning().isBlank(), key.name()));
    }

    @Test
    void thePrintedScenarioSetsOnlyDefaults() {
        assertEquals(parse("agents: 100"), parse(PrintedScenario.text()));
    }

    @Test
    void everyExampleInThePrintedScenarioIsValid() {
        String all = PrintedScenario.text()
                .replaceAll("(?m)^( *)#(?=\\S)", "$1")
                .replace("topology: flat\n", TREE)
                .replace("timing: lockstep\n", "timing: network\n")
                .replace("  agents: 0\n", "  agents: 10\n")
                .replace("  perRound: 0\n", "  perRound: 1\n")
                .replace("roundsMax: 100\n", "roundsMax: 2000\n");
        Scenario scenario = parse(all);
        assertEquals(
                FaultKeys.KINDS.size(),
                scenario.faults().stream().map(Fault::getClass).distinct().count());
        assertEquals(OperationKeys.KINDS.size(), scenario.operations().size());
        assertEquals(2, scenario.network().regions().count());
    }

    private static Scenario parse(String text) {
        return ScenarioReader.parse("test", "test.yaml", text);
    }
}
