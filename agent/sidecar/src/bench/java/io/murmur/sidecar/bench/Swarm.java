package io.murmur.sidecar.bench;

import io.murmur.config.Config;
import io.murmur.config.Config.Seals;
import io.murmur.config.Config.Signatures;
import io.murmur.config.Config.Topology;
import io.murmur.config.HostPort;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.security.Keyring;
import io.netty.channel.EventLoopGroup;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** Real agents on loopback in this process, each with its own socket. */
final class Swarm implements AutoCloseable {
    static final long SECOND = 1_000_000_000L;

    private static final int SEEDS = 3;
    private static final int LOOPS_MAX = 10;
    private static final long STEP_NANOS = 200_000;

    private final Keyring keyring = Keyring.of("bench", List.of(Keyring.generate(new SecureRandom())));
    private final List<Integer> ports;
    private final EventLoopGroup loops;
    private final Signatures signatures;
    private Seals seals = Seals.SINGLE;
    private final Topology topology;
    private final List<Node> nodes = new ArrayList<>();

    Swarm(int size, Signatures signatures) {
        this(size, signatures, Topology.FLAT);
    }

    Swarm(int size, Signatures signatures, Topology topology) {
        this.topology = topology;
        this.signatures = signatures;
        this.loops = EventLoops.of(Config.DEFAULT.transport().sockets(), Math.min(size, LOOPS_MAX), "agents");
        this.ports = Ports.free(size);
    }

    /**
     * Starts all agents. The seeds are the first three in a flat swarm, and in a tree only the first, which bootstraps
     * the first group.
     */
    void start(IntFunction<List<Observer>> observers) throws InterruptedException {
        List<HostPort> seeds = ports.stream()
                .limit(topology == Topology.FLAT ? SEEDS : 1)
                .map(port -> new HostPort("127.0.0.1", port))
                .toList();
        for (int port : ports) {
            start(port, seeds, observers);
        }
    }

    /** Starts another agent with the running ones as seeds. */
    void add(IntFunction<List<Observer>> observers) throws InterruptedException {
        List<HostPort> seeds = running().stream()
                .map(node -> new HostPort("127.0.0.1", node.self().address().port()))
                .toList();
        start(0, seeds, observers);
    }

    private void start(int port, List<HostPort> seeds, IntFunction<List<Observer>> observers)
            throws InterruptedException {
        int number = nodes.size();
        Config defaults = Config.DEFAULT;
        HostPort bind = new HostPort("127.0.0.1", port);
        Config config = defaults.with(new Config.Swarm("bench", topology))
                .with(new Config.Agent(
                        "agent-" + number, bind, "", seeds, defaults.agent().leave()))
                .with(new Config.Security(
                        List.of(),
                        "",
                        signatures,
                        seals,
                        defaults.security().sendersMax(),
                        1,
                        "",
                        "",
                        Config.Admission.KEY,
                        "",
                        "",
                        "",
                        false,
                        defaults.security().returnWithin(),
                        ""));
        nodes.add(Node.start(
                config,
                keyring,
                new EphemeralStore(1 << 20),
                loops.next(),
                observers.apply(number),
                new Troubles(),
                Admission.OPEN));
    }

    /** Like the other overload, but also accepts {@code BATCH} for one signature per batch of updates. */
    static Swarm quiet(int size, String signatures, IntFunction<List<Observer>> observers) throws InterruptedException {
        boolean batch = signatures.equals(Seals.BATCH.name());
        Swarm swarm = new Swarm(size, batch ? Signatures.ED25519 : Signatures.valueOf(signatures));
        swarm.seals = batch ? Seals.BATCH : Seals.SINGLE;
        return swarm.quiet(observers);
    }

    /** Starts a swarm, and waits until membership has converged and gossip has settled. */
    static Swarm quiet(int size, Signatures signatures, IntFunction<List<Observer>> observers)
            throws InterruptedException {
        return new Swarm(size, signatures).quiet(observers);
    }

    private Swarm quiet(IntFunction<List<Observer>> observers) throws InterruptedException {
        start(observers);
        if (!await(30 * SECOND, this::complete)) {
            throw new IllegalStateException("not all agents know all others after 30 s");
        }
        pause(5 * SECOND);
        return this;
    }

    List<Node> nodes() {
        return nodes;
    }

    List<Node> running() {
        return nodes.stream().filter(Node::running).toList();
    }

    /** Returns whether every agent sees all members as live. */
    boolean complete() {
        return nodes.stream().allMatch(node -> node.view().roster().live() == ports.size());
    }

    /** Returns whether every running agent has declared the member dead. */
    boolean declaredDead(long id) {
        return nodes.stream().filter(Node::running).allMatch(node -> {
            Member member = node.view().roster().find(id);
            return member != null && member.status() == Status.DEAD;
        });
    }

    /** Polls until the condition is true. Returns false on timeout. */
    static boolean await(long nanosMax, BooleanSupplier condition) {
        long end = System.nanoTime() + nanosMax;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                return false;
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
        return true;
    }

    static void pause(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Override
    public void close() {
        nodes.stream().filter(Node::running).forEach(Node::kill);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
