package io.murmur.sim.scenario;

import java.util.Map;

/** The ready scenarios, at sizes that tests can afford. */
final class ReadyScenarios {
    /** Enough for a tree of three levels. */
    private static final int AGENTS_MAX = 20_100;

    /** In these, all groups are in trouble for long, or the faults do not shrink with the swarm. */
    private static final Map<String, Integer> SMALLER =
            Map.of("tree-third-crashes", 1_000, "tree-lossy-minute", 300, "tree-million-churn", 10_000);

    private ReadyScenarios() {}

    static Scenario read(String name) {
        Scenario scenario = ScenarioReader.read(name);
        int max = SMALLER.getOrDefault(name, AGENTS_MAX);
        return scenario.agents() > max ? scenario.withAgents(max) : scenario;
    }
}
