package io.murmur.sim.liar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small versions of the scenarios that only {@link DefencesCampaignTest} runs at their full size. */
@Tag("slow")
class DefencesScenarioTest {
    @ParameterizedTest
    @CsvSource({
        "one-liar, 10, ALL, true, 0",
        "one-liar, 20, ACCUSING, true, 0.05",
        "one-liar, 10, IMPERSONATING, false, 0",
        "tree-one-liar, 102, FORGING, true, 0",
        "a-third-colludes, 12, COLLUDING, true, 0"
    })
    void liarsDoNoHarm(String name, int agents, Behaviour behaviour, boolean pairKeys, double loss) {
        Scenario scenario = ScenarioReader.read(name)
                .withAgents(agents)
                .withLiars(null, behaviour)
                .withPairKeys(pairKeys)
                .withLoss(loss);
        Result result = Simulation.run(scenario, new Options(1, 1, 0, Options.End.HELD), Progress.NONE);

        assertEquals(List.of(), result.violations());
        assertTrue(result.aftermath().lies() > 100, result.aftermath()::toString);
    }
}
