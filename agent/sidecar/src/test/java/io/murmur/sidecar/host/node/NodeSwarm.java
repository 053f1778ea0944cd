package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.Sockets;
import io.murmur.config.Tags;
import io.murmur.config.TransportConfig;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import io.netty.channel.EventLoopGroup;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Real {@link Node}s on loopback, without an API, and methods that wait for their state. */
public final class NodeSwarm implements AutoCloseable {

    private final Keyring keyring = Keyring.of("party", List.of(Keyring.generate(new SecureRandom())));
    private final EventLoopGroup loops;
    private final Sockets sockets;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<OpenResult, Integer> openings = new ConcurrentHashMap<>();

    public NodeSwarm(Sockets sockets) {
        this.sockets = sockets;
        this.loops = EventLoops.of(sockets, 2, "party");
    }

    public Keyring keyring() {
        return keyring;
    }

    /** Starts another agent, with the first one as its seed. */
    public Node join() throws InterruptedException {
        return join(new EphemeralStore(1 << 24));
    }

    Node join(Store store) throws InterruptedException {
        Config base = Config.DEFAULT;
        List<HostPort> seeds = nodes.isEmpty() ? List.of() : List.of(place(nodes.getFirst()));
        Config.Agent agent = new Config.Agent(
                "agent-" + nodes.size(),
                "",
                new HostPort("127.0.0.1", 0),
                "",
                seeds,
                base.agent().leave(),
                Tags.NONE,
                false);
        TransportConfig transport = new TransportConfig(
                sockets,
                base.transport().mtu(),
                base.transport().receiveBuffer(),
                base.transport().sendBuffer(),
                base.transport().datagramsMax());
        Config config = base.with(agent)
                .with(transport)
                .with(TestSwarm.parse("api: {writeWait: 30s}").api());
        Node node = Node.start(
                config,
                keyring,
                store,
                loops.next(),
                List.of(new OpeningCounter()),
                new Troubles(),
                Admission.OPEN,
                Protocols.BASIC,
                Traces.NONE);
        nodes.add(node);
        return node;
    }

    static HostPort place(Node node) {
        return new HostPort("127.0.0.1", node.self().address().port());
    }

    public List<Node> nodes() {
        return nodes;
    }

    public void awaitComplete() {
        long running = nodes.stream().filter(Node::running).count();
        Eventually.until(() -> nodes.stream()
                .filter(Node::running)
                .allMatch(node -> node.view().roster().live() == running));
    }

    /** Blocks until every running agent has a text under a key, or has no entry if the text is null. */
    public void awaitEverywhere(String key, @Nullable String text) {
        Eventually.until(() ->
                nodes.stream().filter(Node::running).allMatch(node -> Objects.equals(text, text(node, key))));
    }

    public static @Nullable String text(Node node, String key) {
        Entry entry = node.view().find(Scope.SWARM, place(Scope.SWARM, key));
        return entry == null ? null : new String(entry.value(), StandardCharsets.UTF_8);
    }

    public static Hash place(Scope scope, String key) {
        return scope.position(key.getBytes(StandardCharsets.UTF_8), new Hasher());
    }

    public static Outcome put(Node node, String key, String value) {
        return node.put(key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8), Scope.SWARM)
                .join();
    }

    boolean hasStatus(Node node, long id, Status status) {
        Member member = node.view().roster().find(id);
        return member != null && member.status() == status;
    }

    /** Returns how many datagrams had this result, over all agents. */
    int count(OpenResult opening) {
        return openings.getOrDefault(opening, 0);
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private final class OpeningCounter implements Observer {
        @Override
        public void received(OpenResult opening, int bytes) {
            openings.merge(opening, 1, Integer::sum);
        }
    }
}
