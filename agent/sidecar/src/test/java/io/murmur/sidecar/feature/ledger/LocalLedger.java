package io.murmur.sidecar.feature.ledger;

import io.murmur.config.ConfigReader;
import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** In-process agents with a ledger of three shards. Up to seven founders have a replica of every shard. */
public final class LocalLedger implements AutoCloseable {
    private static final int REPLICAS_MAX = 7;

    private final TestSwarm swarm;
    private final Map<String, Sidecar> running = new ConcurrentHashMap<>();
    private final Path folder;
    private final List<String> names;
    private final List<Integer> ports;

    public LocalLedger(Path folder, String... founders) {
        this(new TestSwarm(), folder, founders);
    }

    LocalLedger(TestSwarm swarm, Path folder, String... founders) {
        this.swarm = swarm;
        this.folder = folder;
        this.names = List.of(founders);
        this.ports = Ports.free(founders.length);
    }

    /** Starts a founder. {@code settings} maps configuration keys to additional values. */
    public Sidecar start(String name, Map<String, String> settings) throws Exception {
        int port = port(name);
        String yaml = """
                agent: {name: %s, bind: "127.0.0.1:%s", join: [%s]}
                api: {bind: "127.0.0.1:0"}
                store: {dataDir: "%s"}
                ledger: {bind: "127.0.0.1:%s", founders: %s, replicas: %s, shards: 3, deadline: 9s, electionTimeout: 1s}
                """.formatted(
                        name,
                        port,
                        port == ports.getFirst() ? "" : "'127.0.0.1:" + ports.getFirst() + "'",
                        folder.resolve(name),
                        port,
                        names,
                        Math.min(names.size(), REPLICAS_MAX));
        Map<String, String> variables = new HashMap<>();
        settings.forEach((key, value) -> variables.put(ConfigReader.variable(key), value));
        running.put(name, swarm.start(swarm.config(variables, yaml)));
        return agent(name);
    }

    /** Returns the port of an agent's ledger. */
    int port(String name) {
        return ports.get(names.indexOf(name));
    }

    public Sidecar agent(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    /** Waits until every agent can read from every shard. */
    public void awaitLeaders() {
        for (Sidecar agent : running.values()) {
            Ledger ledger = Objects.requireNonNull(agent.ledger()).ledger();
            Eventually.until(() -> !ledger.status().ledger().isEmpty());
            ledger.within(LedgerLimits.DEADLINE_MAX).list("", "", 1).join();
        }
    }

    /** Runs a command against an agent. {@code command} is split at spaces; {@code more} is passed unchanged. */
    public CommandRun at(String name, String command, String... more) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add("--api=" + CommandRun.api(agent(name)));
        words.addAll(List.of(more));
        return CommandRun.of(words.toArray(String[]::new));
    }

    public void stop(String name) {
        swarm.stop(Objects.requireNonNull(running.remove(name)));
    }

    @Override
    public void close() {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            running.values().forEach(agent -> threads.execute(() -> swarm.stop(agent)));
        }
    }
}
