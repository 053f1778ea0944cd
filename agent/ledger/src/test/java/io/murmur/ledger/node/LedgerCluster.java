package io.murmur.ledger.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.exchange.ExchangeMachine;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Real ledgers on loopback in one process. A map stands in for the gossip between them. */
public final class LedgerCluster implements AutoCloseable {
    static final Bytes SECRET = text("the key of the swarm");
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    final Queue<LedgerEvent> events = new ConcurrentLinkedQueue<>();
    final Map<String, List<Bytes>> secrets = new ConcurrentHashMap<>();
    final Map<String, Integer> advertisedPorts = new ConcurrentHashMap<>();
    LedgerSettings.Pacing pacing =
            new LedgerSettings.Pacing(Duration.ofMillis(200), Duration.ofSeconds(30), Duration.ofMinutes(5), 50);
    boolean durable = true;
    /** The only founder, which recruits the others; null if all agents have the list of founders. */
    @Nullable
    String soleFounder;

    LedgerMachine machine = new ExchangeMachine();

    private final Path folder;
    private final LedgerSettings.Layout layout;
    private final Map<String, LedgerSwarm.Announced> cards = new ConcurrentHashMap<>();
    private final Map<String, LedgerNode> running = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();

    LedgerCluster(Path folder, int shards, String... founders) {
        quieten();
        this.folder = folder;
        this.layout = new LedgerSettings.Layout(List.of(founders), shards, Math.min(3, founders.length), 1L << 30);
    }

    public static void quieten() {
        RATIS.setLevel(Level.parse(System.getProperty("ratis.log", "OFF")));
    }

    static Bytes text(String text) {
        return Bytes.of(text.getBytes(UTF_8));
    }

    static LedgerException.Reason failure(CompletableFuture<?> request) {
        return assertInstanceOf(
                        LedgerException.class,
                        assertThrows(CompletionException.class, request::join).getCause())
                .reason();
    }

    /** Adds to the counter {@code n}, one request after the other. */
    static void count(Ledger ledger, int times) {
        for (int i = 0; i < times; i++) {
            ledger.transact(List.of(new LedgerStep.Add("n", 1))).join();
        }
    }

    int port(String name) {
        return ports.computeIfAbsent(name, _ -> Ports.free());
    }

    /** Gives agents other ports for their next start. */
    void move(String... names) {
        ports.keySet().removeAll(List.of(names));
    }

    void start(String... names) throws IOException {
        for (String name : names) {
            var bind = new InetSocketAddress(InetAddress.getLoopbackAddress(), port(name));
            var settings = new LedgerSettings(
                    name,
                    "",
                    bind,
                    "127.0.0.1:" + advertisedPorts.getOrDefault(name, port(name)),
                    folder.resolve(name),
                    durable,
                    soleFounder == null
                            ? layout
                            : new LedgerSettings.Layout(
                                    name.equals(soleFounder) ? List.of(name) : List.of(),
                                    layout.shards(),
                                    layout.replicas(),
                                    layout.shardBytesMax()),
                    pacing);
            running.put(name, LedgerNode.start(settings, new Gossip(name), List.of(machine)));
        }
    }

    void stop(String... names) {
        try (ExecutorService together = Executors.newCachedThreadPool()) {
            for (String name : names) {
                together.execute(requireNonNull(running.remove(name))::close);
            }
        }
        for (String name : names) {
            cards.computeIfPresent(name, (_, old) -> new LedgerSwarm.Announced(name, false, old.card()));
        }
    }

    /** Returns an agent's ledger, once the agent has joined it. */
    Ledger at(String name) {
        await(name + " joins", () -> !status(name).ledger().isEmpty());
        return requireNonNull(running.get(name)).ledger();
    }

    LedgerPeer peer(String name) {
        return MemberRecord.FORMAT
                .decode(requireNonNull(cards.get(name)).card().toArray())
                .peer();
    }

    LedgerAdmin admin(String name) {
        at(name);
        return requireNonNull(running.get(name)).admin();
    }

    LedgerStatus status(String name) {
        return requireNonNull(running.get(name)).ledger().status();
    }

    /** Returns the troubles that an agent finds when it queries all replicas. */
    String inspect(String name) {
        return String.join(
                "\n",
                requireNonNull(running.get(name)).inspect().troubles().stream()
                        .map(trouble -> trouble.message())
                        .toList());
    }

    boolean reports(String name, String words) {
        return status(name).troubles().stream()
                .anyMatch(trouble -> trouble.message().contains(words));
    }

    <T extends LedgerEvent> List<T> seen(Class<T> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - end < 0,
                    () -> "never: " + what + "\n" + seen(LedgerEvent.Troubled.class)
                            + running.keySet().stream()
                                    .map(name -> "\n" + name + " " + status(name))
                                    .toList());
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Override
    public void close() {
        stop(running.keySet().toArray(String[]::new));
    }

    private final class Gossip implements LedgerSwarm {
        private final String name;

        Gossip(String name) {
            this.name = name;
        }

        @Override
        public void announce(Bytes card) {
            cards.put(name, new Announced(name, true, card));
        }

        @Override
        public List<Announced> agents() {
            return List.copyOf(cards.values());
        }

        @Override
        public List<Bytes> secrets() {
            return secrets.getOrDefault(name, List.of(SECRET));
        }

        @Override
        public void observe(LedgerEvent event) {
            if (!(event instanceof LedgerEvent.Committed)) {
                events.add(event);
            }
        }
    }
}
