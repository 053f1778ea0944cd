package io.murmur.sim.liar;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("campaign")
class DefencesCampaignTest {
    private static final int SEEDS = Campaign.runs(20);

    static Stream<Arguments> behaviours() {
        return Stream.of(Behaviour.values())
                .filter(Behaviour::isDishonest)
                .flatMap(behaviour ->
                        Stream.of(Arguments.of("one-liar", behaviour), Arguments.of("tree-one-liar", behaviour)));
    }

    @ParameterizedTest
    @MethodSource("behaviours")
    void oneLiarDoesNoHarm(String name, Behaviour behaviour) {
        assertHolds(ScenarioReader.read(name).withLiars(null, behaviour), SEEDS);
    }

    @ParameterizedTest
    @CsvSource({"one-liar", "tree-one-liar"})
    void accusationsCauseNoDeathDespitePacketLoss(String name) {
        assertHolds(
                ScenarioReader.read(name).withLiars(null, Behaviour.ACCUSING).withLoss(0.05), SEEDS);
    }

    @ParameterizedTest
    @CsvSource({"10", "100", "1000", "100000"})
    void anUpdateReachesAllHonestAgentsAlthoughAThirdWithholdsIt(int agents) {
        for (String name : List.of("a-third-hides", "tree-a-third-hides")) {
            for (Behaviour behaviour : List.of(Behaviour.SILENT, Behaviour.HIDING)) {
                assertHolds(
                        ScenarioReader.read(name).withAgents(agents).withLiars(null, behaviour),
                        agents > 1_000 ? 2 : SEEDS);
            }
        }
    }

    private static void assertHolds(Scenario scenario, int seeds) {
        List<String> failed = LongStream.rangeClosed(1, seeds)
                .parallel()
                .mapToObj(seed -> Simulation.run(scenario, new Options(seed, 1, 0, Options.End.HELD), Progress.NONE))
                .filter(result -> !result.passed())
                .map(result -> "seed " + result.options().seed() + ": " + result.violations())
                .toList();
        assertEquals(List.of(), failed, scenario.name() + " with " + scenario.faults());
    }
}
