package io.murmur.sidecar.feature.admission;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.testing.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Real agents with an authority, driven through the command line. */
final class PassportSwarm extends TestSwarm {
    final TestAuthority authority;

    PassportSwarm(Path folder, Topology topology) {
        super(topology.settings(), "{agent: {leave: 100ms}, security: {envelopeMin: 3}}");
        authority = TestAuthority.create(folder);
    }

    /** Starts agents that require passports, issues those, and waits until all have joined. */
    void form(int size) {
        for (int agent = 0; agent < size; agent++) {
            start(agent, "passport");
            issue(agent);
        }
        awaitMembers();
        Eventually.until(() -> nodes().stream().allMatch(node -> node.troubles().ready()));
    }

    /** Starts an agent, or restarts it at the same address. */
    void start(int agent, String admission) {
        Optional<Sidecar> previous = find(name(agent));
        previous.ifPresent(this::leave);
        String bind = previous.map(TestSwarm::address).orElseGet(() -> "127.0.0.1:" + Ports.free());
        String own = "{agent: {bind: '%s'}, security: {admission: %s}}".formatted(bind, admission);
        start(config(authority.settings(name(agent)), own));
    }

    void issue(int agent) {
        authority.sign("issue", authority.file(name(agent), "request"));
    }

    List<Node> others(int agent) {
        return nodes().stream().filter(other -> !other.equals(node(agent))).toList();
    }

    /** Returns whether any other agent has a pair key with this one. */
    boolean hasPeers(int agent) {
        long id = node(agent).self().id();
        return others(agent).stream()
                .flatMap(other -> other.channel().peers().join().stream())
                .anyMatch(peer -> peer.id() == id);
    }
}
