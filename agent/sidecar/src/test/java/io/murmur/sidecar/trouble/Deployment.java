package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.testing.UdpRelay;
import io.murmur.sidecar.feature.telemetry.Collector;
import io.murmur.sidecar.feature.telemetry.Prometheus;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The deployment that a row runs on: swarms on a partitionable network, a Collector and Prometheus. */
final class Deployment implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Path directory;
    private final Speedup speedup;
    private final Layout layout;
    private final UdpRelay relay = new UdpRelay(_ -> 0, 0);
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, Integer> seeds = new HashMap<>();
    private final List<Integer> endpoints = new ArrayList<>();
    private final Collector collector;
    private @Nullable Program collecting;
    private @Nullable Prometheus prometheus;
    private Duration startTime = Duration.ZERO;

    Deployment(Path directory, Layout layout, Speedup speedup) {
        this.directory = directory;
        this.layout = layout;
        this.speedup = speedup;
        this.collector = new Collector(directory);
    }

    /** Starts everything, and waits until membership has converged and Prometheus sees every agent. */
    void start() throws Exception {
        long startNanos = System.nanoTime();
        if (layout.collected()) {
            startCollector();
        }
        for (Layout.AgentSpec spec : layout.agents()) {
            join(spec);
        }
        prometheus = Prometheus.start(
                directory,
                configuration(),
                "--query.lookback-delta=" + speedup.of("5m"),
                "--storage.tsdb.retention.time=1d");
        for (Layout.AgentSpec spec : layout.agents()) {
            int size = (int) layout.agents().stream()
                    .filter(other -> other.swarm().equals(spec.swarm()))
                    .count();
            Machine machine = machine(spec.name());
            machine.awaitAnswer();
            machine.agent().await("membership converges", () -> machine.counted() == size);
        }
        String all = "count(murmur_membership_size{murmur_member_state=\"alive\"}) == "
                + layout.agents().size();
        prometheus
                .program()
                .await(
                        "Prometheus sees every agent",
                        () -> !prometheus().query(all).isEmpty());
        // Until its first scrape Prometheus rightly misses all agents, and an alert ends only at the next evaluation.
        prometheus.program().await("the alerts of the start-up end", this::isQuiet);
        startTime = Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns how long {@link #start} took, which measures the machine. */
    Duration startTime() {
        return startTime;
    }

    private boolean isQuiet() throws Exception {
        return prometheus().get("/api/v1/alerts").get("alerts").isEmpty();
    }

    /** Returns whether the row can reuse this deployment: the layout matches, and no alert is left over. */
    boolean suits(Row row) throws Exception {
        return row.layout().equals(layout) && isQuiet();
    }

    /** Starts an agent on a new machine. */
    void join(Layout.AgentSpec spec) throws Exception {
        join(spec, keys.computeIfAbsent(spec.swarm(), _ -> Keyring.generate(new SecureRandom())));
    }

    /** Starts an agent with the given swarm key on a new machine. */
    void join(Layout.AgentSpec spec, String key) throws Exception {
        List<Integer> ports = Ports.free(3);
        int advertised = relay.connect(ports.get(0));
        Map<String, String> environment = new HashMap<>();
        ProcessSwarm.set(environment, "swarm.id", spec.swarm());
        ProcessSwarm.set(environment, "agent.zone", spec.zone());
        ProcessSwarm.set(environment, "agent.advertise", "127.0.0.1:" + advertised);
        Integer seed = seeds.putIfAbsent(spec.swarm(), advertised);
        if (seed != null) {
            ProcessSwarm.set(environment, "agent.join", "127.0.0.1:" + seed);
        }
        ProcessSwarm.set(environment, "security.keys", key);
        if (layout.collected()) {
            ProcessSwarm.set(environment, "telemetry.endpoint", collector.endpoint());
        } else {
            ProcessSwarm.set(environment, "telemetry.prometheus", "127.0.0.1:" + ports.get(2));
            endpoints.add(ports.get(2));
        }
        layout.settings().forEach((name, value) -> ProcessSwarm.set(environment, name, value));
        if (!speedup.equals(Speedup.NONE)) {
            shortenIntervals(environment);
        }
        boolean smallDisk = spec.name().equals(Layout.ON_SMALL_DISK) && Disk.possible(directory);
        Machine machine = new Machine(directory, spec.name(), ports.get(0), ports.get(1), environment, smallDisk);
        machines.put(spec.name(), machine);
        machine.launch();
    }

    /** Speeds up failure detection, but not so much that a busy machine raises alerts. */
    private void shortenIntervals(Map<String, String> environment) {
        ProcessSwarm.set(environment, "telemetry.interval", speedup.of("10s"));
        ProcessSwarm.set(environment, "membership.probeInterval", "400ms");
        ProcessSwarm.set(environment, "membership.healInterval", "500ms");
        ProcessSwarm.set(environment, "gossip.quietIntervalMax", "500ms");
    }

    void startCollector() throws Exception {
        collecting = speedup.equals(Speedup.NONE)
                ? collector.startAsGiven()
                : collector.startAsGiven("""
                        processors: {batch: {timeout: 100ms}}
                        connectors: {span_metrics: {metrics_flush_interval: 1s, metrics_expiration: %s}}
                        exporters: {prometheus: {metric_expiration: %s}}
                        """.formatted(speedup.of("5m"), speedup.of("45s")));
    }

    /** Kills the Collector. */
    void stopCollector() throws InterruptedException {
        if (collecting != null) {
            collecting.kill();
        }
    }

    /** Returns the shipped Prometheus configuration with this deployment's targets and intervals. */
    private JsonNode configuration() throws IOException {
        ObjectNode shipped = Prometheus.configuration();
        String interval = speedup.of(INTERVAL).toMillis() + "ms";
        shipped.withObject("/global").put("scrape_interval", interval).put("evaluation_interval", interval);
        ArrayNode files = shipped.withArray("/rule_files");
        Path rules = speedup.rules(Path.of(files.get(0).asText()), directory);
        files.removeAll().add(rules.toString());
        Prometheus.setTargets(shipped, "swarm", List.of(collector.metricsPort()));
        Prometheus.setTargets(shipped, "collector", List.of(collector.ownPort()));
        Prometheus.setTargets(shipped, "murmur", endpoints);
        if (!layout.collected()) {
            // remove the Collector's two jobs
            shipped.withArray("/scrape_configs").remove(0);
            shipped.withArray("/scrape_configs").remove(0);
        }
        return shipped;
    }

    /** Returns the Collector's OTLP endpoint. */
    String collector() {
        return collector.endpoint();
    }

    Machine machine(String name) {
        Machine found = machines.get(name);
        if (found == null) {
            throw new IllegalArgumentException("there is no " + name);
        }
        return found;
    }

    /** An action on a machine. */
    @FunctionalInterface
    interface Act {
        void on(Machine machine) throws Exception;
    }

    void each(String[] names, Act act) throws Exception {
        for (String name : names) {
            act.on(machine(name));
        }
    }

    /** Restarts killed agents simultaneously, as after a power cut. */
    void restart(String... names) throws Exception {
        each(names, Machine::launch);
        each(names, Machine::awaitAnswer);
    }

    /** Partitions the network into two sides. */
    void partition(List<String> one, List<String> other) {
        relay.partition(List.of(ports(one), ports(other)));
    }

    /** Waits until the swarm has several groups, then partitions an agent's group from the others. */
    void isolateGroupOf(String name) throws Exception {
        Machine machine = machine(name);
        machine.agent().await("the group splits", () -> machine.group().size() < machines.size());
        List<String> group = machine.group();
        partition(
                group,
                machines.keySet().stream()
                        .filter(other -> !group.contains(other))
                        .toList());
    }

    private List<Integer> ports(List<String> names) {
        return names.stream().map(name -> machine(name).port()).toList();
    }

    void heal() {
        relay.heal();
    }

    Prometheus prometheus() {
        if (prometheus == null) {
            throw new IllegalStateException("the deployment was not started");
        }
        return prometheus;
    }

    @Override
    public void close() throws IOException {
        machines.values().forEach(Machine::close);
        if (prometheus != null) {
            prometheus.close();
        }
        collector.close();
        relay.close();
    }
}
