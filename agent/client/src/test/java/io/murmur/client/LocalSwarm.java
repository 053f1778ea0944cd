package io.murmur.client;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The clients of a {@link TestSwarm}. */
final class LocalSwarm implements AutoCloseable {
    private final TestSwarm swarm = new TestSwarm();
    private final String topology;

    /** Includes stopped agents, so that each keeps its number. */
    private final List<Sidecar> agents = new ArrayList<>();

    private LocalSwarm(String topology) {
        this.topology = topology;
    }

    static LocalSwarm flat(int agents) throws Exception {
        return new LocalSwarm("flat").with(agents);
    }

    static LocalSwarm withLeader(int agents) throws Exception {
        return new LocalSwarm("hierarchical").with(agents);
    }

    /** Starts a tree with groups of at most four, and waits until it has settled. */
    static LocalSwarm tree(int agents) throws Exception {
        LocalSwarm tree = new LocalSwarm("hierarchical");
        tree.agents.addAll(tree.swarm.startTree(agents, "{}"));
        return tree;
    }

    /** Starts agents, and waits until they know each other. */
    private LocalSwarm with(int wanted) throws Exception {
        while (agents.size() < wanted) {
            add(Ports.free()); // tests restart agents on their ports
        }
        for (int i = 0; i < wanted; i++) {
            MurmurClient client = client(i);
            client.awaitReady(Duration.ofMinutes(1));
            Eventually.until(() -> client.health().members() >= wanted);
        }
        return this;
    }

    /**
     * Starts another agent.
     *
     * @param port its API port; 0 for any free port
     */
    void add(int port) throws Exception {
        agents.add(swarm.start("{api: {bind: '127.0.0.1:%d'}, swarm: {topology: %s}}".formatted(port, topology)));
    }

    /** Starts another agent, which has little room for entries, and none for large values. */
    void addSmall() {
        agents.add(swarm.start("limits: {state: 64KiB, contents: 1KiB}"));
    }

    /** Stops an agent without notifying the others. */
    void stop(int agent) {
        swarm.stop(agents.get(agent));
    }

    /** Returns the port of an agent's API. */
    int port(int agent) {
        ApiServer api = Objects.requireNonNull(agents.get(agent).api());
        return api.bound().getPort();
    }

    MurmurClient client(int agent) {
        return MurmurClient.at("127.0.0.1:" + port(agent));
    }

    int size() {
        return agents.size();
    }

    /** Returns the client of an agent outside the first one's group or, if there is none, of the last agent. */
    MurmurClient farthest() {
        List<String> near = client(0).members().stream()
                .filter(SwarmMember::isLive)
                .map(SwarmMember::name)
                .toList();
        return client(IntStream.range(0, size())
                .filter(i -> !near.contains("agent-" + i))
                .findFirst()
                .orElse(size() - 1));
    }

    @Override
    public void close() {
        swarm.close();
    }
}
