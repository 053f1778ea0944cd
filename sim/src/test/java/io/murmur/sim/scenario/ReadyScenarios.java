package io.murmur.sim.scenario;

import java.util.Map;

/** The ready scenarios, at sizes that tests can afford. */
final class ReadyScenarios {
    /** Enough for a tree of three levels. */
    private static final int AGENTS_MAX = 20_100;

    /** These last too long for that size, or have faults that must shrink with the swarm. */
    private static final Map<String, Map<String, String>> SMALLER = Map.of(
            "tree-third-crashes", Map.of("agents", "1000"),
            "million-recovers", Map.of("agents", "5000"),
            "tree-lossy-minute", Map.of("agents", "300"),
            "tree-jobs", Map.of("agents", "20", "jobs.perRound", "0.5", "jobs.to", "299"),
            "tree-million-churn", Map.of("agents", "5000", "faults.0.count", "150", "faults.1.perRound", "1"));

    private ReadyScenarios() {}

    static Scenario read(String name) {
        Scenario scenario = ScenarioReader.read(name, SMALLER.getOrDefault(name, Map.of()));
        return scenario.agents() > AGENTS_MAX ? scenario.withAgents(AGENTS_MAX) : scenario;
    }
}
