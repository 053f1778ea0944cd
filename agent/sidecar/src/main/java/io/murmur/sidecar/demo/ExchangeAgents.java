package io.murmur.sidecar.demo;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Nine agents in three zones, running in this process, with a three-shard ledger in a temporary directory. */
final class ExchangeAgents implements AutoCloseable {
    static final List<String> NAMES = List.of("ada", "ben", "cleo", "dan", "eve", "finn", "gus", "hana", "ivo");
    static final int SHARDS = 3;

    private final Keyring keyring = Keyring.of("demo", List.of(Keyring.generate(new SecureRandom())));
    private final Map<String, Sidecar> running = new ConcurrentHashMap<>();
    private final List<String> addresses = freeAddresses();
    private final Path directory = Files.createTempDirectory("murmur-exchange");
    private boolean closed;

    ExchangeAgents() throws IOException {}

    /** Finds a port for each agent, used for both gossip (UDP) and the ledger (TCP). */
    private static List<String> freeAddresses() throws IOException {
        Set<String> addresses = new LinkedHashSet<>();
        while (addresses.size() < NAMES.size()) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
                addresses.add("127.0.0.1:" + socket.getLocalPort());
            }
        }
        return List.copyOf(addresses);
    }

    /** Starts an agent, or restarts it from its data directory. */
    synchronized void start(String name) throws IOException, InterruptedException {
        if (closed) {
            return;
        }
        int number = NAMES.indexOf(name);
        String address = addresses.get(number);
        String yaml =
                """
                agent: {name: %s, zone: zone-%s, bind: "%s", join: ["%s", "%s"]}
                api: {enabled: false}
                ledger: {bind: "%s", founders: %s, shards: %s}
                """.formatted(name, number % 3, address, addresses.get(0), addresses.get(1), address, NAMES, SHARDS);
        try {
            Config config = ConfigReader.read(
                    "demo",
                    yaml,
                    Map.of(
                            ConfigReader.variable("store.dataDir"),
                            directory.resolve(name).toString()));
            running.put(name, Sidecar.start(config, keyring, "demo", List.of()));
        } catch (ConfigException | StoreException | IllegalArgumentException e) {
            throw new IOException(name + " failed to start: " + e.getMessage(), e);
        }
    }

    /** Waits until the ledger is founded and every shard responds. */
    void awaitLeaders() throws InterruptedException, ExecutionException {
        long deadline = System.nanoTime() + LedgerLimits.DEADLINE_MAX.toNanos();
        while (ledger().status().ledger().isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        ledger().within(LedgerLimits.DEADLINE_MAX).list("", "", 1).get();
    }

    /** Stops an agent without notifying the others. */
    synchronized void stop(String name) {
        Sidecar agent = running.remove(name);
        if (agent != null) {
            agent.close();
        }
    }

    /** Returns the name of a shard's current leader. */
    Optional<String> leader(int shard) {
        return running.values().stream()
                .flatMap(agent -> ledger(agent).status().shards().stream())
                .filter(one -> one.shard() == shard && one.part() == LedgerStatus.Part.LEADER)
                .map(LedgerStatus.OfShard::leader)
                .findAny();
    }

    /** Returns the ledger through any running agent. */
    Ledger ledger() {
        return NAMES.stream()
                .map(running::get)
                .filter(Objects::nonNull)
                .findFirst()
                .map(ExchangeAgents::ledger)
                .orElseThrow(() -> new LedgerException(LedgerException.Reason.UNAVAILABLE, "no agent is running"));
    }

    private static Ledger ledger(Sidecar agent) {
        return Objects.requireNonNull(agent.ledger()).ledger();
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            running.values().forEach(agent -> threads.execute(agent::close));
        }
        running.clear();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
