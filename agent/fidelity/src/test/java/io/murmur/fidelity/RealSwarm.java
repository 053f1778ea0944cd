package io.murmur.fidelity;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.Tags;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.testing.UdpRelay;
import io.murmur.sidecar.host.node.Leadership;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Protocols;
import io.murmur.sidecar.host.node.Traces;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sim.forecast.ForecastPlan;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.network.Latency;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs a {@link ForecastPlan} on real agents in this process, each with its own socket. */
final class RealSwarm implements AutoCloseable {
    private static final long SECOND = 1_000_000_000L;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long STEP_NANOS = 1_000_000;
    private static final int TIMEOUT_SECONDS = 120;
    private static final int VALUE_BYTES = 56;

    private final Random random = new Random(5);
    private final EventTimes events = new EventTimes();
    private final List<Node> nodes = new ArrayList<>();
    private final EventLoopGroup loops;
    private final UdpRelay relay;

    RealSwarm(Config config, int size, Latency latency, double loss) throws IOException, InterruptedException {
        relay = new UdpRelay(latency::quantileNanos, loss);
        loops = EventLoops.of(config.transport().sockets(), Runtime.getRuntime().availableProcessors(), "agents");
        Keyring keyring = Keyring.of("fidelity", List.of(Keyring.generate(new SecureRandom())));
        List<Integer> ports = Ports.free(size);
        List<HostPort> addresses = new ArrayList<>();
        for (int port : ports) {
            addresses.add(new HostPort("127.0.0.1", relay.connect(port)));
        }
        List<HostPort> seeds = addresses.subList(0, config.hierarchical() ? 1 : Math.min(3, size));
        for (int i = 0; i < size; i++) {
            Config.Agent agent = new Config.Agent(
                    "agent-" + i,
                    "",
                    new HostPort("127.0.0.1", ports.get(i)),
                    addresses.get(i).toString(),
                    seeds,
                    config.agent().leave(),
                    Tags.NONE,
                    false);
            nodes.add(Node.start(
                    config.with(agent),
                    keyring,
                    new EphemeralStore(1 << 20),
                    loops.next(),
                    List.of(events.of(i)),
                    new Troubles(),
                    Admission.OPEN,
                    Protocols.BASIC,
                    Traces.NONE));
        }
        expect(() -> nodes.stream().allMatch(node -> node.view().roster().live() == size));
    }

    /** Runs the plan and returns the measurements. */
    ForecastResult play(ForecastPlan plan) {
        pause(plan.restSeconds());
        long datagrams = events.datagrams();
        long bytes = events.bytes();
        long start = System.nanoTime();
        pause(plan.idleSeconds());
        double seconds = (System.nanoTime() - start) / (double) SECOND * nodes.size();
        double sent = (events.datagrams() - datagrams) / seconds;
        double length = (events.bytes() - bytes) / seconds;
        return new ForecastResult(
                repeat(plan.writes(), this::update),
                repeat(plan.deaths(), this::death),
                repeat(plan.successions(), this::failover),
                List.of(sent),
                List.of(length));
    }

    /** An operation that returns its duration in nanoseconds. */
    @FunctionalInterface
    private interface Measurement {
        long nanos();
    }

    private List<Double> repeat(int times, Measurement measurement) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            pause(3 + 2 * random.nextDouble());
            millis.add(measurement.nanos() / NANOS_PER_MILLI);
        }
        return millis;
    }

    /** Writes a key, and returns the nanoseconds until all agents have it. */
    long update() {
        byte[] key = ("followed-" + random.nextInt()).getBytes(StandardCharsets.UTF_8);
        String name = new String(key, StandardCharsets.UTF_8);
        events.await(event -> event instanceof Event.EntryApplied applied
                && name.equals(new String(applied.entry().keyBytes(), StandardCharsets.UTF_8)));
        List<Node> running = running();
        long start = System.nanoTime();
        running.get(random.nextInt(running.size()))
                .put(key, new byte[VALUE_BYTES], Scope.SWARM)
                .join();
        expect(() -> events.count() == running.size() - 1);
        return events.lastNanos() - start;
    }

    private long death() {
        List<Node> running = running();
        Node victim = running.get(random.nextInt(running.size()));
        long id = victim.self().id();
        events.await(event -> event instanceof Event.MemberChanged changed
                && changed.member().id() == id
                && changed.member().status() == Status.DEAD);
        long start = System.nanoTime();
        victim.kill();
        expect(() -> events.count() == running.size() - 1);
        return events.lastNanos() - start;
    }

    private long failover() {
        Node leader = running().stream()
                .filter(node -> {
                    Leadership leadership = node.view().leadership();
                    return leadership != null
                            && leadership.leader() == node.self().id()
                            && leadership.holdsLease(node.nowNanos());
                })
                .findFirst()
                .orElseThrow();
        events.await(event ->
                event instanceof TreeEvent.Elected(int level, long _, ElectionEvent.LeaseAcquired _) && level == 0);
        long start = System.nanoTime();
        leader.kill();
        expect(() -> events.count() > 0);
        return events.firstNanos() - start;
    }

    private List<Node> running() {
        return nodes.stream().filter(Node::running).toList();
    }

    private static void expect(BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT_SECONDS * SECOND;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("timed out");
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    private static void pause(double seconds) {
        long end = System.nanoTime() + (long) (seconds * SECOND);
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Override
    public void close() throws IOException {
        running().forEach(Node::kill);
        loops.shutdownGracefully().syncUninterruptibly();
        relay.close();
    }
}
