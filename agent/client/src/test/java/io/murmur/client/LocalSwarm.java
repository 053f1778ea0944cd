package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.config.ConfigReader;
import io.murmur.sidecar.api.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.Keyring;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Real agents on loopback, each with its API. */
final class LocalSwarm implements AutoCloseable {

    private static final int GROUP_MAX = 4;
    private static final int GROUP_MIN = 2;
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

    /** Starts a tree with groups of at most four, and waits until it has settled. */
    static LocalSwarm tree(int agents) throws Exception {
        LocalSwarm swarm = new LocalSwarm(
                "hierarchical", "tree: {groupMax: %d, groupMin: %d, report: 500ms}".formatted(GROUP_MAX, GROUP_MIN));
        while (swarm.agents.size() < agents) {
            swarm.add(0);
        }
        await(() -> IntStream.range(0, agents).allMatch(i -> seesSettledTree(swarm.client(i), agents)));
        return swarm;
    }

    /** Returns whether an agent lists all agents, and no group is due to split or merge. */
    private static boolean seesSettledTree(MurmurClient client, int agents) {
        MemberPage all = client.findMembers().live().page(agents);
        if (all.coverage().isPartial()
                || all.coverage().agents() != agents
                || client.health().members() > GROUP_MAX) {
            return false;
        }
        List<Long> sizes = all.members().stream()
                .collect(Collectors.groupingBy(SwarmMember::group, Collectors.counting()))
                .values()
                .stream()
                .sorted()
                .toList();
        return sizes.size() > 1 && (sizes.get(0) >= GROUP_MIN || sizes.get(0) + sizes.get(1) > GROUP_MAX);
    }

    /** Polls until a condition holds. Fails after two minutes, or when the test's timeout interrupts it. */
    static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.interrupted() || System.nanoTime() - end > 0, "timed out");
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    /** Starts agents, and waits until they know each other. */
    private LocalSwarm with(int wanted) throws Exception {
        while (agents.size() < wanted) {
            add(0);
        }
        for (int i = 0; i < wanted; i++) {
            MurmurClient client = client(i);
            client.awaitReady(Duration.ofMinutes(1));
            await(() -> client.health().members() >= wanted);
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
