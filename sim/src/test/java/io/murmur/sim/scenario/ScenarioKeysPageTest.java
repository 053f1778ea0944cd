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

/** Every key of a scenario is explained, in the manual and in the file that the command prints. */
class ScenarioKeysPageTest {
    private static final String TREE = "topology: hierarchical\n";

    /**
     * A place in a scenario.
     *
     * @param text leads to it, and has a key there that nobody knows
     * @param known what is said to stand there
     */
    record Spot(String text, List<Key<?>> known) {}

    @Test
    void theManualHasEveryKey() throws IOException {
        Page.of("docs/guides/simulator.md").mustHold("the keys of a scenario", ScenarioKeysPage.text());
    }

    static List<Spot> spots() {
        List<Spot> spots = new ArrayList<>();
        List<Key<?>> root = new ArrayList<>(ScenarioKeys.SWARM);
        spots.add(new Spot("zzz: 1", root));
        for (KeyGroup<?> group : List.of(
                ScenarioKeys.SETTINGS, ScenarioKeys.WORKLOAD, NetworkKeys.NETWORK, ExpectationKeys.EXPECTATIONS)) {
            spots.add(new Spot(group.name() + ": {zzz: 1}", group.keys()));
        }
        for (KeyGroup<?> kind : FaultKeys.KINDS) {
            spots.add(new Spot(TREE + "faults: [{kind: " + kind.name() + ", zzz: 1}]", kind.keys()));
        }
        spots.add(new Spot("network: {regions: {zzz: 1}}", NetworkKeys.REGIONS.help().keys()));
        spots.add(new Spot(
                "network: {regions: {count: 2, ways: [{from: region-0, to: region-1, zzz: 1}]}}",
                NetworkKeys.WAYS.help().keys()));
        for (KeyGroup<?> kind : NetworkKeys.LATENCY_KINDS) {
            spots.add(new Spot("network: {latency: {kind: " + kind.name() + ", zzz: 1}}", kind.keys()));
        }
        return spots;
    }

    /** The reader names all keys that it knows when it meets another one. */
    @ParameterizedTest
    @MethodSource("spots")
    void theReaderKnowsWhatIsExplainedAndNothingElse(Spot spot) {
        String message = String.valueOf(
                assertThrows(ScenarioException.class, () -> ScenarioReader.parse("test", "test.yaml", spot.text)));
        List<String> sections = List.of("kind", "settings", "network", "workload", "faults", "expectations");
        List<String> known = Stream.of(message.replaceAll("(?s).*expected one of |; did you mean.*", "")
                        .split(", "))
                .filter(name -> !sections.contains(name))
                .sorted()
                .toList();
        assertEquals(spot.known.stream().map(Key::name).sorted().toList(), known, message);
        spot.known.forEach(key -> assertFalse(key.help().meaning().isBlank(), key.name()));
    }

    @Test
    void whatIsPrintedAsksForNothingButTheDefaults() {
        assertEquals(parse("agents: 100"), parse(PrintedScenario.text()));
    }

    @Test
    void theReaderTakesEveryExampleOfIt() {
        String all =
                PrintedScenario.text().replaceAll("(?m)^( *)#(?=\\S)", "$1").replace("topology: flat\n", TREE);
        Scenario scenario = parse(all);
        assertEquals(
                FaultKeys.KINDS.size(),
                scenario.faults().stream().map(Fault::getClass).distinct().count());
        assertEquals(2, scenario.network().regions().count());
    }

    private static Scenario parse(String text) {
        return ScenarioReader.parse("test", "test.yaml", text);
    }
}
