package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.telemetry.Collector;
import io.murmur.sidecar.telemetry.Prometheus;
import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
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

/** Everything that a row of the matrix needs: swarms on a network that can be parted, and what looks at them. */
final class Scene implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Path folder;
    private final Pace pace;
    private final Setting setting;
    private final Relay relay = new Relay();
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, Integer> seeds = new HashMap<>();
    private final List<Integer> endpoints = new ArrayList<>();
    private final Collector collector;
    private @Nullable Program collecting;
    private @Nullable Prometheus prometheus;

    Scene(Path folder, Setting setting, Pace pace) {
        this.folder = folder;
        this.setting = setting;
        this.pace = pace;
        this.collector = new Collector(folder);
    }

    /** Starts all, and waits until every agent knows all of its swarm and Prometheus knows every agent. */
    void start() throws Exception {
        if (setting.collected()) {
            startCollector();
        }
        for (Setting.Place place : setting.places()) {
            join(place);
        }
        prometheus = Prometheus.start(
                folder, configuration(), "--query.lookback-delta=" + pace.of("5m"), "--storage.tsdb.retention.time=1d");
        for (Setting.Place place : setting.places()) {
            int size = (int) setting.places().stream()
                    .filter(other -> other.swarm().equals(place.swarm()))
                    .count();
            Machine machine = machine(place.name());
            machine.awaitAnswer();
            machine.agent().await("all know all", () -> machine.counted() == size);
        }
        String all = "count(murmur_membership_size{murmur_member_state=\"alive\"}) == "
                + setting.places().size();
        prometheus
                .program()
                .await("Prometheus knows all", () -> !prometheus().query(all).isEmpty());
    }

    /** Whether this can be the scene of a row: it has the row's setting, and nothing is left of the last trouble. */
    boolean suits(Row row) throws Exception {
        return row.setting().equals(setting)
                && prometheus().get("/api/v1/alerts").get("alerts").isEmpty();
    }

    /** Prepares a machine for an agent, and starts that. */
    void join(Setting.Place place) throws Exception {
        join(place, keys.computeIfAbsent(place.swarm(), _ -> Keyring.generate(new SecureRandom())));
    }

    /** Prepares a machine for an agent that has a key of its own, and starts that. */
    void join(Setting.Place place, String key) throws Exception {
        List<Integer> ports = Ports.free(3);
        int told = relay.connect(ports.get(0));
        Map<String, String> environment = new HashMap<>();
        ProcessSwarm.set(environment, "swarm.id", place.swarm());
        ProcessSwarm.set(environment, "agent.zone", place.zone());
        ProcessSwarm.set(environment, "agent.advertise", "127.0.0.1:" + told);
        Integer seed = seeds.putIfAbsent(place.swarm(), told);
        if (seed != null) {
            ProcessSwarm.set(environment, "agent.join", "127.0.0.1:" + seed);
        }
        ProcessSwarm.set(environment, "security.keys", key);
        if (setting.collected()) {
            ProcessSwarm.set(environment, "telemetry.endpoint", collector.endpoint());
        } else {
            ProcessSwarm.set(environment, "telemetry.prometheus", "127.0.0.1:" + ports.get(2));
            endpoints.add(ports.get(2));
        }
        setting.knobs().forEach((knob, value) -> ProcessSwarm.set(environment, knob, value));
        if (!pace.equals(Pace.USERS)) {
            hurry(environment);
        }
        boolean smallDisk = place.name().equals(Setting.ON_SMALL_DISK) && Disk.possible(folder);
        Machine machine = new Machine(folder, place.name(), ports.get(0), ports.get(1), environment, smallDisk);
        machines.put(place.name(), machine);
        machine.launch();
    }

    /** Agents notice earlier, but not so early that a busy machine looks like a trouble. */
    private void hurry(Map<String, String> environment) {
        ProcessSwarm.set(environment, "telemetry.interval", pace.of("10s"));
        ProcessSwarm.set(environment, "membership.probeInterval", "400ms");
        ProcessSwarm.set(environment, "membership.healInterval", "500ms");
        ProcessSwarm.set(environment, "gossip.quietIntervalMax", "500ms");
    }

    void startCollector() throws Exception {
        collecting = pace.equals(Pace.USERS)
                ? collector.startAsGiven()
                : collector.startAsGiven("""
                        processors: {batch: {timeout: 100ms}}
                        connectors: {span_metrics: {metrics_flush_interval: 1s, metrics_expiration: %s}}
                        exporters: {prometheus: {metric_expiration: %s}}
                        """.formatted(pace.of("5m"), pace.of("45s")));
    }

    /** Stops the Collector as its supervisor would, or a failing machine. */
    void stopCollector() throws InterruptedException {
        if (collecting != null) {
            collecting.kill();
        }
    }

    /** The users' configuration with other targets, at this pace. */
    private JsonNode configuration() throws IOException {
        ObjectNode users = Prometheus.configuration();
        String interval = pace.of(INTERVAL).toMillis() + "ms";
        users.withObject("/global").put("scrape_interval", interval).put("evaluation_interval", interval);
        ArrayNode files = users.withArray("/rule_files");
        Path rules = pace.rules(Path.of(files.get(0).asText()), folder);
        files.removeAll().add(rules.toString());
        Prometheus.aim(users, "swarm", List.of(collector.metricsPort()));
        Prometheus.aim(users, "collector", List.of(collector.ownPort()));
        Prometheus.aim(users, "murmur", endpoints);
        if (!setting.collected()) {
            // as users who have no Collector
            users.withArray("/scrape_configs").remove(0);
            users.withArray("/scrape_configs").remove(0);
        }
        return users;
    }

    /** Where agents send to. */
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

    /** Something that is done to a machine. */
    @FunctionalInterface
    interface Act {
        void on(Machine machine) throws Exception;
    }

    void each(String[] names, Act act) throws Exception {
        for (String name : names) {
            act.on(machine(name));
        }
    }

    /** Starts agents at once that were killed, as when the power is back. */
    void startAgain(String... names) throws Exception {
        each(names, Machine::launch);
        each(names, Machine::awaitAnswer);
    }

    /** Parts the network: agents of different sides do not hear each other. */
    void part(List<String> one, List<String> other) {
        relay.part(List.of(ports(one), ports(other)));
    }

    private List<Integer> ports(List<String> names) {
        return names.stream().map(name -> machine(name).port()).toList();
    }

    void heal() {
        relay.heal();
    }

    Prometheus prometheus() {
        if (prometheus == null) {
            throw new IllegalStateException("the scene was not started");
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
