package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.config.ConfigReader;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Real agents on loopback, each with its API. */
final class LocalSwarm implements AutoCloseable {
    private final Keyring keyring = Keyring.of("client", List.of(Keyring.generate(new SecureRandom())));
    private final String topology;
    private final String settings;
    private final List<Sidecar> agents = new ArrayList<>();
    private final List<Sidecar> stopped = new ArrayList<>();

    private LocalSwarm(String topology, String settings) {
        this.settings = settings;
        this.topology = topology;
    }

    static LocalSwarm flat(int agents) throws Exception {
        return new LocalSwarm("flat", "").with(agents);
    }

    static LocalSwarm withLeader(int agents) throws Exception {
        return new LocalSwarm("hierarchical", "").with(agents);
    }

    /** Starts a tree with groups of at most four, and waits until each agent can list all agents. */
    static LocalSwarm tree(int agents) throws Exception {
        LocalSwarm swarm = new LocalSwarm("hierarchical", "tree: {groupMax: 4, groupMin: 2, report: 500ms}");
        while (swarm.agents.size() < agents) {
            swarm.add(0);
        }
        for (int i = 0; i < agents; i++) {
            while (!isInWholeTree(swarm.client(i), agents)) {
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                assertFalse(Thread.interrupted(), "timed out");
            }
        }
        return swarm;
    }

    private static boolean isInWholeTree(MurmurClient client, int agents) {
        SwarmCoverage coverage = client.findMembers().page(1).coverage();
        return !coverage.isPartial()
                && coverage.agents() == agents
                && client.health().members() <= 4;
    }

    /** Starts agents, and waits until they know each other. */
    private LocalSwarm with(int wanted) throws Exception {
        while (agents.size() < wanted) {
            add(0);
        }
        for (int i = 0; i < wanted; i++) {
            MurmurClient client = client(i);
            client.awaitReady(Duration.ofMinutes(1));
            while (client.health().members() < wanted) {
                Thread.onSpinWait();
            }
        }
        return this;
    }

    /**
     * Starts another agent.
     *
     * @param port its API port; 0 for any free port
     */
    void add(int port) throws Exception {
        String seed = agents.isEmpty()
                ? ""
                : "127.0.0.1:" + agents.getFirst().node().self().address().port();
        String configuration = """
                agent: {name: agent-%d, bind: "127.0.0.1:0", join: [%s]}
                api: {bind: "127.0.0.1:%d"}
                swarm: {id: client, topology: %s}
                %s
                """.formatted(agents.size(), seed, port, topology, settings);
        agents.add(Sidecar.start(ConfigReader.read("test", configuration, Map.of()), keyring, "test", List.of()));
    }

    /** Stops an agent without notifying the others. */
    void stop(int agent) {
        agents.get(agent).close();
        stopped.add(agents.get(agent));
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
        agents.stream().filter(agent -> !stopped.contains(agent)).forEach(Sidecar::close);
    }
}
