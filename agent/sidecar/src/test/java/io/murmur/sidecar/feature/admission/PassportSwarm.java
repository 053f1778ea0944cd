package io.murmur.sidecar.feature.admission;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.ApiServer;
import io.murmur.sidecar.feature.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.testing.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Real agents with an authority, driven through the command line. */
final class PassportSwarm implements AutoCloseable {
    private final TestSwarm swarm = new TestSwarm();
    private final Map<Integer, Sidecar> agents = new TreeMap<>();
    private final Path folder;
    private final Topology topology;

    PassportSwarm(Path folder, Topology topology) {
        this.folder = folder;
        this.topology = topology;
        CommandResult.of("ca", "init", "--out=" + folder).assertSuccess();
    }

    /** Starts agents that require passports, issues those, and waits until all have joined. */
    void form(int size) {
        for (int agent = 0; agent < size; agent++) {
            start(agent, "passport");
            issue(agent);
        }
        awaitMembers();
        Eventually.until(() -> agents.values().stream()
                .allMatch(agent -> agent.node().troubles().ready()));
    }

    /** Starts an agent, or restarts it at the same address. */
    void start(int agent, String admission) {
        Sidecar previous = agents.remove(agent);
        if (previous != null) {
            swarm.leave(previous);
        }
        String security = "{envelopeMin: 3, admission: %s, authority: '%s', passport: '%s'}"
                .formatted(admission, folder.resolve("authority.pub"), file(agent, "passport"));
        String yaml = "{agent: {name: agent-%d, bind: '%s', leave: 100ms}, security: %s, store: {dataDir: '%s'}}"
                .formatted(
                        agent,
                        previous == null ? "127.0.0.1:" + Ports.free() : TestSwarm.address(previous),
                        security,
                        folder.resolve("agent-" + agent));
        agents.put(agent, swarm.start(swarm.config(topology == Topology.TREE ? TestSwarm.TREE : "{}", yaml)));
    }

    void issue(int agent) {
        CommandResult.of("ca", "issue", keyOption(), file(agent, "request").toString())
                .assertSuccess();
    }

    private Path file(int agent, String kind) {
        return folder.resolve("agent-" + agent).resolve("agent-" + agent + "." + kind);
    }

    String keyOption() {
        return "--key=" + folder.resolve("authority.key");
    }

    void awaitMembers() {
        if (topology == Topology.TREE) {
            swarm.awaitTree();
        } else {
            swarm.awaitMembers();
        }
    }

    Node node(int agent) {
        return Objects.requireNonNull(agents.get(agent)).node();
    }

    List<Node> others(int agent) {
        return agents.keySet().stream()
                .filter(other -> other != agent)
                .map(this::node)
                .toList();
    }

    /** Returns whether any other agent has a pair key with this one. */
    boolean hasPeers(int agent) {
        long id = node(agent).self().id();
        return others(agent).stream()
                .flatMap(other -> other.channel().peers().join().stream())
                .anyMatch(peer -> peer.id() == id);
    }

    CommandResult command(int agent, String... words) {
        ApiServer api =
                Objects.requireNonNull(Objects.requireNonNull(agents.get(agent)).api());
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--api=127.0.0.1:" + api.bound().getPort());
        return CommandResult.of(all.toArray(String[]::new));
    }

    @Override
    public void close() {
        swarm.close();
    }
}
