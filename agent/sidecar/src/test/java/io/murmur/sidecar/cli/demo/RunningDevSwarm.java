package io.murmur.sidecar.cli.demo;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The swarm of {@code murmur dev}, for tests that need every feature at once. */
public final class RunningDevSwarm implements AutoCloseable {
    private final DevSwarm swarm;
    private final List<Agent> agents;

    /** An agent, with the URL of its API. */
    public record Agent(String name, String id, String api, String group) {}

    public RunningDevSwarm(int size) throws IOException, InterruptedException {
        swarm = new DevSwarm(size, 0, Map.of(), false, _ -> {});
        try {
            agents = swarm.start().agents().stream()
                    .map(agent -> new Agent(agent.name(), agent.id(), agent.api(), agent.group()))
                    .toList();
        } catch (IOException | InterruptedException | RuntimeException e) {
            swarm.close();
            throw e;
        }
    }

    public List<Agent> agents() {
        return agents;
    }

    @Override
    public void close() {
        swarm.close();
    }
}
