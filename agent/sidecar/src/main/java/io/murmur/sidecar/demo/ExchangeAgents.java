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

/** Nine agents in this process, in three zones, with a ledger of three shards in a temporary folder. */
final class ExchangeAgents implements AutoCloseable {
    static final List<String> NAMES = List.of("ada", "ben", "cleo", "dan", "eve", "finn", "gus", "hana", "ivo");
    static final int SHARDS = 3;

    private final Keyring keyring = Keyring.of("demo", List.of(Keyring.generate(new SecureRandom())));
    private final Map<String, Sidecar> running = new ConcurrentHashMap<>();
    private final List<String> places = freePlaces();
    private final Path folder = Files.createTempDirectory("murmur-exchange");
    private boolean closed;

    ExchangeAgents() throws IOException {}

    /** Finds a port for each agent, which serves its gossip by UDP and its ledger by TCP. */
    private static List<String> freePlaces() throws IOException {
        Set<String> places = new LinkedHashSet<>();
        while (places.size() < NAMES.size()) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
                places.add("127.0.0.1:" + socket.getLocalPort());
            }
        }
        return List.copyOf(places);
    }

    /** Starts an agent, with what its disk holds. */
    synchronized void start(String name) throws IOException, InterruptedException {
        if (closed) {
            return;
        }
        int number = NAMES.indexOf(name);
        String place = places.get(number);
        String yaml = """
                agent: {name: %s, zone: zone-%s, bind: "%s", join: ["%s", "%s"]}
                api: {enabled: false}
                ledger: {bind: "%s", founders: %s, shards: %s}
                """.formatted(name, number % 3, place, places.get(0), places.get(1), place, NAMES, SHARDS);
        try {
            Config config = ConfigReader.read(
                    "demo",
                    yaml,
                    Map.of(
                            ConfigReader.variable("store.dataDir"),
                            folder.resolve(name).toString()));
            running.put(name, Sidecar.start(config, keyring, "demo", List.of()));
        } catch (ConfigException | StoreException | IllegalArgumentException e) {
            throw new IOException(name + " does not start: " + e.getMessage(), e);
        }
    }

    /** Waits until the ledger is founded and every shard answers. */
    void awaitLeaders() throws InterruptedException, ExecutionException {
        long end = System.nanoTime() + LedgerLimits.DEADLINE_MAX.toNanos();
        while (ledger().status().ledger().isEmpty() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        ledger().within(LedgerLimits.DEADLINE_MAX).list("", "", 1).get();
    }

    /** Stops an agent without a word to the others. */
    synchronized void stop(String name) {
        Sidecar agent = running.remove(name);
        if (agent != null) {
            agent.close();
        }
    }

    /** Returns the name of the agent that leads a shard now. */
    Optional<String> leader(int shard) {
        return running.values().stream()
                .flatMap(agent -> ledger(agent).status().shards().stream())
                .filter(one -> one.shard() == shard && one.part() == LedgerStatus.Part.LEADER)
                .map(LedgerStatus.OfShard::leader)
                .findAny();
    }

    /** Returns the ledger at one of the running agents. */
    Ledger ledger() {
        return NAMES.stream()
                .map(running::get)
                .filter(Objects::nonNull)
                .findFirst()
                .map(ExchangeAgents::ledger)
                .orElseThrow(() -> new LedgerException(LedgerException.Reason.UNAVAILABLE, "no agent runs"));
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
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
