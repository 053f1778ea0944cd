package io.murmur.sim.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SearchTest {
    @Test
    void noneOfFiftyRandomScenariosFails() throws InterruptedException {
        List<String> failures = new CopyOnWriteArrayList<>();
        Space small = new Space(Space.AGENTS_MIN, 60, null, null, Map.of());

        new Search(LongStream.rangeClosed(1, 50), () -> false)
                .run(
                        2,
                        seed -> RandomScenario.of(seed, small),
                        (scenario, violations) ->
                                violations.forEach(found -> failures.add(scenario.name() + ": " + found)));

        assertEquals(List.of(), failures);
    }

    @Test
    void everySeedDrawsOneValidScenario() {
        for (long seed = 0; seed < 500; seed++) {
            Scenario scenario = RandomScenario.of(seed, Space.DEFAULT);

            assertEquals(scenario, RandomScenario.of(seed, Space.DEFAULT));
        }
    }
}
