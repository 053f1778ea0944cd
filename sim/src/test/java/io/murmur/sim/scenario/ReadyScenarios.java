package io.murmur.sim.scenario;

/** The ready scenarios, at sizes that tests can afford. */
final class ReadyScenarios {
    /** Enough for a tree of three levels. */
    private static final int AGENTS_MAX = 20_100;

    private ReadyScenarios() {}

    static Scenario read(String name) {
        Scenario scenario = ScenarioReader.read(name);
        return scenario.agents() > AGENTS_MAX ? scenario.withAgents(AGENTS_MAX) : scenario;
    }
}
