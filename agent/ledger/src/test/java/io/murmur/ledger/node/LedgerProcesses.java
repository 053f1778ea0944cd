package io.murmur.ledger.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.exchange.ExchangeMachine;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Durable ledgers with default timing, each in its own process so that it can be killed. Files stand in for gossip. The
 * test sends requests through its own ledger node, which publishes no member record and so gets no replica.
 */
final class LedgerProcesses implements AutoCloseable {
    private static final String ASKER = "asker";
    private static final String FOLLOWS = "knows a leader";

    final List<String> names;
    private final Path folder;
    private final int shards;
    private final Map<String, Process> processes = new HashMap<>();
    private final List<Integer> ports;
    private final LedgerNode asker;

    LedgerProcesses(Path folder, int agents, int shards) throws IOException {
        this.folder = folder;
        this.shards = shards;
        names = IntStream.range(0, agents).mapToObj(i -> "agent" + i).toList();
        asker = open(folder, ASKER, Ports.free(), shards, names);
        ports = Stream.generate(Ports::free).distinct().limit(agents).toList();
        for (String name : names) {
            start(name);
        }
        names.forEach(this::awaitLeaderAt);
        while (ledger().status().ledger().isEmpty()) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Runs one agent until its input ends, as it does when the test dies. */
    public static void main(String[] words) throws IOException {
        try (var _ = open(
                Path.of(words[0]),
                words[1],
                Integer.parseInt(words[2]),
                Integer.parseInt(words[3]),
                List.of(words[4].split(",")))) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static LedgerNode open(Path folder, String name, int port, int shards, List<String> founders)
            throws IOException {
        LedgerCluster.quieten();
        var settings = new LedgerSettings(
                name,
                "",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                "127.0.0.1:" + port,
                folder.resolve(name),
                true,
                new LedgerSettings.Layout(founders, shards, 3, 1 << 26),
                LedgerSettings.Pacing.DEFAULT);
        return LedgerNode.start(settings, new CardFiles(folder, name), List.of(new ExchangeMachine()));
    }

    Ledger ledger() {
        return asker.ledger();
    }

    String leader(int shard) {
        ledger().within(Duration.ofMinutes(1)).list("none", "", 1).join();
        String leader = ledger().status().shards().get(shard).leader();
        return leader.isEmpty() ? leader(shard) : leader;
    }

    void start(String name) throws IOException {
        List<String> command = List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                LedgerProcesses.class.getName(),
                folder.toString(),
                name,
                ports.get(names.indexOf(name)).toString(),
                "" + shards,
                String.join(",", names));
        processes.put(
                name,
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
    }

    void awaitLeaderAt(String name) {
        assertTrue(
                requireNonNull(processes.get(name)).inputReader().lines().anyMatch(FOLLOWS::equals),
                name + " has ended");
    }

    void kill(String name) {
        requireNonNull(processes.remove(name)).destroyForcibly().onExit().join();
    }

    void signal(String name, String signal) throws IOException {
        new ProcessBuilder(
                        "sh",
                        "-c",
                        "kill -" + signal + " "
                                + requireNonNull(processes.get(name)).pid())
                .start()
                .onExit()
                .join();
    }

    @Override
    public void close() {
        List.copyOf(processes.keySet()).forEach(this::kill);
        asker.close();
    }

    private record CardFiles(Path folder, String name) implements LedgerSwarm {
        @Override
        public void announce(Bytes card) {
            try {
                if (!name.equals(ASKER)) {
                    Files.move(
                            Files.write(folder.resolve("draft-" + name), card.toArray()),
                            folder.resolve("card-" + name),
                            StandardCopyOption.ATOMIC_MOVE);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public List<Announced> agents() {
            try {
                List<Announced> agents = new ArrayList<>();
                for (Path file : FramedFiles.list(folder, "card-")) {
                    agents.add(new Announced(
                            file.toFile().getName().substring(5), true, Bytes.of(Files.readAllBytes(file))));
                }
                return agents;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public List<Bytes> secrets() {
            return List.of(LedgerCluster.SECRET);
        }

        @Override
        public void observe(LedgerEvent event) {
            if (event instanceof LedgerEvent.LeaderChanged) {
                System.out.println(FOLLOWS);
            }
        }
    }
}
