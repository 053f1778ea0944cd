package io.murmur.sim.scenario;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.manual.Page;
import io.murmur.protocol.pattern.PatternKind;
import io.murmur.sim.format.Kinds;
import io.murmur.sim.network.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manual and {@code --print-scenario} document every scenario key. */
class ScenarioKeysPageTest {
    private static final String TREE = "topology: hierarchical\n";
    private static final KeyHelp SCENARIO = KeyHelp.scenario();

    /**
     * One mapping of a scenario.
     *
     * @param text a scenario with an unknown key in that mapping
     * @param known the keys that are documented for it
     */
    record Mapping(String text, List<KeyHelp> known) {}

    @Test
    void theManualHasEveryKey() throws IOException {
        Page.of("docs/reference/scenarios.md").mustHold("the keys of a scenario", ScenarioKeysPage.text());
    }

    static List<Mapping> mappings() {
        List<Mapping> mappings = new ArrayList<>();
        mappings.add(new Mapping("zzz: 1", SCENARIO.scalars()));
        for (String name :
                List.of("settings", "workload", "facts", "network", "machines", "jobs", "flood", "expectations")) {
            mappings.add(new Mapping(name + ": {zzz: 1}", SCENARIO.key(name).keys()));
        }
        for (String list : List.of("operations", "faults")) {
            for (KeyHelp kind : SCENARIO.key(list).kinds()) {
                mappings.add(new Mapping(TREE + list + ": [{kind: " + kind.name() + ", zzz: 1}]", kind.keys()));
            }
        }
        KeyHelp expect = SCENARIO.key("operations").key("expect");
        mappings.add(new Mapping(TREE + "operations: [{kind: tally, expect: {zzz: 1}}]", expect.keys()));
        KeyHelp regions = SCENARIO.key("network").key("regions");
        mappings.add(new Mapping("network: {regions: {zzz: 1}}", regions.keys()));
        mappings.add(new Mapping(
                "network: {regions: {count: 2, ways: [{from: region-0, to: region-1, zzz: 1}]}}",
                regions.key("ways").keys()));
        for (KeyHelp kind : SCENARIO.key("network").key("latency").kinds()) {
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
        List<String> known = Stream.of(
                        message.replaceAll("(?s).*expected one of ", "").split(", "))
                .filter(name -> !sections.contains(name))
                .sorted()
                .toList();
        assertEquals(mapping.known.stream().map(KeyHelp::name).sorted().toList(), known, message);
        mapping.known.forEach(key -> assertFalse(key.meaning().isBlank(), key.name()));
    }

    @Test
    void everyKindAndEveryPatternCanBeNamed() {
        for (Class<?> type : List.of(Fault.class, Operation.class, Latency.class)) {
            assertEquals(
                    records(type).collect(toSet()),
                    Set.of(type.getAnnotation(Kinds.class).value()));
        }
        for (PatternKind kind : PatternKind.values()) {
            assertEquals(
                    kind.word(),
                    parse("expectations: {patterns: " + kind.word() + "}")
                            .expectations()
                            .patterns());
        }
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(each -> records(each));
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
                SCENARIO.key("faults").kinds().size(),
                scenario.faults().stream().map(Fault::getClass).distinct().count());
        assertEquals(
                SCENARIO.key("operations").kinds().size(), scenario.operations().size());
        assertEquals(2, scenario.network().regions().count());
    }

    private static Scenario parse(String text) {
        return ScenarioReader.parse("test", "test.yaml", text);
    }
}
