package io.murmur.sidecar.feature.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real leaders export for their members, and the totals survive their crashes during an outage. */
class RollupIT {
    private static final Logger LOG = Logger.getLogger("io.murmur");

    private final RollupBackend backend = new RollupBackend();
    private long written;

    @AfterEach
    void restoreLog() {
        LOG.setLevel(null);
    }

    private void write(List<Sidecar> agents) {
        agents.forEach(agent -> agent.node()
                .put("key".getBytes(UTF_8), new byte[1], Scope.AGENT)
                .join());
        written += agents.size();
    }

    private void awaitWrites() {
        assertEquals(written, Eventually.read(backend::writes, count -> count >= written));
    }

    /** Returns the agents that lead this many levels, or all levels of a lower tree. */
    private static List<Sidecar> leaders(TestSwarm swarm, int levels) {
        return swarm.agents().stream().filter(agent -> leads(agent, levels)).toList();
    }

    private static boolean leads(Sidecar agent, int levels) {
        TreeView view = Objects.requireNonNull(agent.node().view().tree());
        long leases = view.memberships().stream()
                .filter(group -> group.holdsLease(agent.node().nowNanos()))
                .count();
        return leases >= Math.clamp(view.tree().top() + 1L, 1, levels);
    }

    /** A stall can end a lease for a moment. */
    private static Sidecar awaitLeader(TestSwarm swarm, int levels) {
        return Eventually.read(() -> leaders(swarm, levels), found -> !found.isEmpty())
                .getFirst();
    }

    private static Set<String> ids(List<Sidecar> agents) {
        return agents.stream()
                .map(agent -> Vocabulary.id(agent.node().self().id()))
                .collect(Collectors.toSet());
    }

    private Stream<NumberDataPoint> gauge(String name, Duration within) {
        return backend.current(within.toNanos()).values().stream()
                .flatMap(export ->
                        export.getOrDefault(name, Metric.getDefaultInstance()).getGauge().getDataPointsList().stream());
    }

    private boolean onlyLeadersExport(TestSwarm swarm, int levels, Duration within) {
        return backend.current(within.toNanos()).keySet().equals(ids(leaders(swarm, levels)))
                && gauge("murmur.rollup.agents", within)
                                .mapToLong(NumberDataPoint::getAsInt)
                                .sum()
                        == swarm.size();
    }

    @Test
    @Tag("slow")
    @Timeout(180)
    void theLeaderOfTheUnitExportsAllWritesAndNamesTheDeadAndTheWorst() throws Exception {
        Duration recently = Duration.ofSeconds(1);
        try (OtlpReceiver receiver = new OtlpReceiver();
                TestSwarm swarm = new TestSwarm()) {
            receiver.onMetrics(backend::add);
            swarm.startTree(
                    9, "telemetry: {endpoint: '%s', interval: 400ms, rollup: unit}".formatted(receiver.endpoint()));
            Eventually.until(() -> onlyLeadersExport(swarm, 2, recently));
            write(swarm.agents());
            awaitWrites();

            Sidecar leader = awaitLeader(swarm, 2);
            receiver.setMode(OtlpReceiver.Mode.TRACES_ONLY);
            Eventually.until(
                    () -> leader.node().troubles().reason(Trouble.TELEMETRY).contains("no metrics"));
            write(swarm.agents().stream().filter(agent -> !agent.equals(leader)).toList());
            int refused = receiver.refusedMetrics();
            Eventually.until(() -> receiver.refusedMetrics() >= refused + 4); // by then the leader has collected them
            Set<String> crashed = ids(List.of(leader));
            receiver.onMetrics((agent, metrics) -> {
                if (!crashed.contains(agent)) { // its SDK outlives it in this JVM, and exports once more
                    backend.add(agent, metrics);
                }
            });
            swarm.stop(leader);
            receiver.setMode(OtlpReceiver.Mode.ACCEPT);
            write(swarm.agents());
            Eventually.until(() -> onlyLeadersExport(swarm, 2, recently));
            awaitWrites();
            Sidecar leaving = swarm.agents().stream()
                    .filter(agent -> agent.node()
                                    .view()
                                    .roster()
                                    .find(leader.node().self().id())
                            == null)
                    .filter(agent -> !leaders(swarm, 1).contains(agent))
                    .findAny()
                    .orElseThrow();

            write(List.of(leaving));
            swarm.leave(leaving);

            awaitWrites();
            Eventually.until(() -> names(gauge("murmur.member.dead", recently))
                    .equals(Set.of(leader.node().self().name())));
        }
    }

    @Test
    @Tag("slow")
    @Timeout(180)
    void aMemberWhoseEventLoopStallsLosesNoCount() throws Exception {
        Duration recently = Duration.ofSeconds(1);
        try (OtlpReceiver receiver = new OtlpReceiver();
                TestSwarm swarm = new TestSwarm()) {
            receiver.onMetrics(backend::add);
            swarm.startTree(
                    3, "telemetry: {endpoint: '%s', interval: 400ms, rollup: unit}".formatted(receiver.endpoint()));
            Eventually.until(() -> onlyLeadersExport(swarm, 2, recently));
            Sidecar member = swarm.agents().stream()
                    .filter(agent -> !leads(agent, 1))
                    .findAny()
                    .orElseThrow();
            CompletableFuture<Long> exportedWrites = new CompletableFuture<Long>().orTimeout(1, TimeUnit.MINUTES);
            receiver.onMetrics((agent, metrics) -> {
                backend.add(agent, metrics);
                if (ids(List.of(member)).contains(agent)) {
                    exportedWrites.complete(backend.writesOf(agent));
                }
            });

            write(List.of(member));
            long duringStall =
                    member.node().execute((_, _) -> exportedWrites.join()).join();

            assertEquals(0, duringStall, "a rate misses what the first sample holds");
            awaitWrites();
        }
    }

    private static Set<String> names(Stream<NumberDataPoint> points) {
        return points.map(point -> OtlpReceiver.text(point.getAttributesList(), "murmur.peer.name"))
                .collect(Collectors.toSet());
    }

    /** With default intervals. {@code -Dmurmur.fleet=300} sets the size, and {@code -Dmurmur.rollup=group} the level. */
    @Test
    @Tag("campaign")
    @Timeout(1_800)
    void aFleetsTotalsAreWithinOnePercentAndCostFewBytes() throws Exception {
        String by = System.getProperty("murmur.rollup", "unit");
        int levels = by.equals("unit") ? 2 : 1;
        Duration recently = Duration.ofSeconds(12);
        LongAdder bytes = new LongAdder();
        LOG.setLevel(Level.OFF); // every agent of a JVM would export the lines of all
        double idle;
        try (OtlpReceiver receiver = new OtlpReceiver();
                TestSwarm swarm = fleet(receiver, by, bytes)) {
            receiver.onMetrics(backend::add);
            idle = idleBytes(bytes) / swarm.size();
            System.out.printf(
                    "agents: %s; series of each exporter: %s%n",
                    gauge("murmur.rollup.agents", recently)
                            .map(NumberDataPoint::getAsInt)
                            .toList(),
                    backend.current(recently.toNanos()).values().stream()
                            .map(RollupIT::series)
                            .toList());
            Eventually.until(() -> onlyLeadersExport(swarm, levels, recently));

            for (int second = 1; second <= 180; second++) {
                write(swarm.agents());
                if (second % 45 == 20) { // the leader of the unit and of a group in turns
                    swarm.kill(List.of(awaitLeader(swarm, second % 90 == 20 ? 2 : 1)));
                }
                pace(Duration.ofSeconds(1));
            }
            for (int second = 0; second < 240 && backend.writes() < written; second += 10) {
                pace(Duration.ofSeconds(10));
                System.out.printf("writes: %d of %d%n", backend.writes(), written);
            }
            assertEquals((double) written, (double) backend.writes(), written * .01);
        }
        try (OtlpReceiver receiver = new OtlpReceiver();
                TestSwarm swarm = fleet(receiver, "none", bytes)) {
            double plain = idleBytes(bytes) / swarm.size();
            System.out.printf("idle bytes a second: %.0f, and %.0f without a rollup%n", idle, plain);
            assertTrue(idle <= 1.15 * plain);
        }
    }

    private static TestSwarm fleet(OtlpReceiver receiver, String rollup, LongAdder bytes) {
        Observer counter = new Observer() {
            @Override
            public void sent(int length) {
                bytes.add(length);
            }
        };
        TestSwarm swarm = new TestSwarm();
        for (int i = 0; i < Integer.getInteger("murmur.fleet", 300); i++) {
            String seed = i == 0 ? "" : "'" + TestSwarm.address(swarm.agents().getFirst()) + "'";
            swarm.start(TestSwarm.parse("""
                        swarm: {topology: hierarchical}
                        agent: {name: agent-%d, bind: '127.0.0.1:0', join: [%s]}
                        api: {enabled: false}
                        telemetry: {endpoint: '%s', rollup: %s}
                        """.formatted(i, seed, receiver.endpoint(), rollup)), counter);
            pace(Duration.ofMillis(100));
        }
        swarm.awaitAdmissions(agent -> agent.node().view().stage() == Lifecycle.READY);
        swarm.awaitTree();
        pace(Duration.ofSeconds(45));
        return swarm;
    }

    private static double idleBytes(LongAdder bytes) {
        bytes.reset();
        pace(Duration.ofSeconds(40));
        return bytes.sum() / 40.;
    }

    /** Counts as Prometheus does: a histogram has a series for each bucket, its sum and its count. */
    private static int series(Map<String, Metric> export) {
        return export.values().stream()
                .mapToInt(metric -> metric.getSum().getDataPointsCount()
                        + metric.getGauge().getDataPointsCount()
                        + metric.getHistogram().getDataPointsList().stream()
                                .mapToInt(point -> point.getBucketCountsCount() + 2)
                                .sum())
                .sum();
    }

    /** A measurement takes real time. */
    private static void pace(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
