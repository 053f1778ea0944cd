package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.protocol.testing.Campaign;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.ShardDocument;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults into five real agents while ten clients run, and checks each history with Porcupine. The agents keep
 * their state, so later histories inherit the effects of earlier faults. Every fifth history takes a backup and
 * restores it at the end. {@code murmur lock} processes compete throughout. After a failure, the logs and the history
 * remain in the directory.
 */
@Tag("campaign")
class LedgerChaosIT {
    private static final int HISTORIES = Campaign.runs(100);
    private static final List<Fault> FAULTS = Stream.of(Fault.values())
            .filter(fault -> fault.name().matches(System.getProperty("ledger.harms", ".*")))
            .toList();

    private final Random random = new Random(Long.getLong("ledger.seed", 1));
    private final ChaosCluster cluster = new ChaosCluster();
    private List<ChaosHost> hosts = List.of();
    private final Map<String, Integer> counts = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    private enum Fault {
        DAMAGE,
        CRASH,
        PAUSE,
        CUT,
        RESET,
        FULL_DISK,
        CLOCK_STEP
    }

    @BeforeEach
    void start() throws IOException {
        List.of("go", "flock").forEach(Program::onThePath);
        hosts = cluster.start(folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void everyHistoryIsLinearizableAndNoAcknowledgedWriteIsLost() throws Exception {
        GoClients clients = GoClients.build(folder);
        awaitHealthy(hosts);
        try (LockContenders locks = new LockContenders(folder)) {
            for (int number = 0; number < HISTORIES; number++) {
                long startNanos = System.nanoTime();
                locks.refill(hosts);
                history(clients, locks, number);
                counts.put("lock commands", locks.check());
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                System.out.println("history " + number + " took " + millis + " ms in " + folder + ": " + counts);
            }
        }
        for (ChaosHost host : hosts) {
            host.agent().kill();
        }
        for (ChaosHost host : hosts) {
            host.start();
        }
        awaitHealthy(hosts);
        count(GoClients.report(clients.start(List.of("kept", hosts.getFirst().socket()))));
        countLines("has moved from", "has received a snapshot", "left open", "No space left");
        System.out.println("after all five were killed: " + counts);
        assertEquals(HISTORIES, counts.get("linearizable"));
        assertTrue(
                counts.getOrDefault("falsified: Illegal", 0) > HISTORIES / 2,
                "too few histories can reveal a stale read");
        assertEquals(0, counts.getOrDefault("falsified: Ok", 0), "the checker accepts a stale read");
        assertTrue(counts.getOrDefault("under a lock", 0) > HISTORIES, "the lock is rarely acquired");
        assertTrue(
                counts.getOrDefault("lock commands", 0) >= HISTORIES / 3, "too few commands have run under the lock");
    }

    private void awaitHealthy(List<ChaosHost> expected) throws Exception {
        for (ChaosHost host : expected) {
            host.agent()
                    .awaitNone(
                            host.name() + " has no trouble",
                            () -> Stream.of(host.status())
                                    .filter(status -> status.code() != 0)
                                    .map(Object::toString)
                                    .toList());
        }
    }

    private void history(GoClients clients, LockContenders locks, int number) throws Exception {
        List<ChaosHost> order = leaderFirst();
        Process working = clients.start(Stream.concat(
                        Stream.of("history", Integer.toString(number)),
                        hosts.stream().map(ChaosHost::socket))
                .toList());
        try {
            assertEquals("", working.inputReader(StandardCharsets.UTF_8).readLine());
            ChaosHost second = locks.hostOfHolder()
                    .filter(host -> !host.equals(order.getFirst()))
                    .orElse(order.getLast());
            List<ChaosHost> victims = List.of(order.getFirst(), second);
            order.removeAll(victims);
            FutureTask<Boolean> saved = new FutureTask<>(() -> number % 5 == 1 && backUp(working, order.getFirst()));
            runFaults(working, FAULTS.get(number % FAULTS.size()), victims, saved);
            locks.release();
            if (saved.get()) {
                exchange(working, "restore");
                awaitHealthy(hosts);
                order.getFirst().ledger("restore", backup(), "--replace").assertSuccess();
                counts.merge("restores", 1, Integer::sum);
            }
            count(GoClients.report(working));
            awaitHealthy(victims);
        } finally {
            working.destroyForcibly();
        }
    }

    /**
     * The first fault hits a leader. In half of the histories a second one hits the lock holder's agent, or another
     * agent, which may cost the quorum. Only one replica is damaged at a time.
     */
    private void runFaults(Process working, Fault first, List<ChaosHost> victims, Runnable meanwhile) throws Exception {
        List<AutoCloseable> repairs = new ArrayList<>();
        repairs.add(inject(first, victims.getFirst()));
        Thread.startVirtualThread(meanwhile);
        work(working, random.nextInt(1_000));
        Fault second = FAULTS.get(random.nextInt(FAULTS.size()));
        if (random.nextBoolean() && second != Fault.DAMAGE) {
            repairs.add(inject(second, victims.getLast()));
        }
        work(working, 2_000);
        for (AutoCloseable repair : repairs) {
            repair.close();
        }
    }

    /** Takes a backup while the clients run, retrying attempts that faults make fail. */
    private boolean backUp(Process working, ChaosHost host) throws Exception {
        Files.deleteIfExists(Path.of(backup()));
        host.agent().awaitNone("a backup succeeds", () -> {
            exchange(working, "backup");
            CommandRun attempt = host.ledger("backup", backup());
            return attempt.code() == 0 ? List.of() : List.of(attempt.err());
        });
        exchange(working, "saved");
        return true;
    }

    private String backup() {
        return folder.resolve("ledger.backup").toString();
    }

    /** Sends the clients a line, and waits for their acknowledgement. */
    private static void exchange(Process working, String line) throws IOException {
        working.outputWriter(StandardCharsets.UTF_8).append(line).append('\n').flush();
        assertEquals("", working.inputReader(StandardCharsets.UTF_8).readLine());
    }

    private List<ChaosHost> leaderFirst() {
        List<ShardDocument> shards = Json.read(hosts.getFirst().status().out(), LedgerStatusDocument.class)
                .shards();
        String leader = shards.get(random.nextInt(shards.size())).leader();
        List<ChaosHost> order = new ArrayList<>(hosts);
        Collections.shuffle(order, random);
        order.sort(Comparator.comparing(host -> !host.name().equals(leader)));
        return order;
    }

    private static void work(Process clients, int millis) throws InterruptedException {
        clients.waitFor(millis, TimeUnit.MILLISECONDS);
    }

    /** Injects a fault, and returns the action that repairs it. */
    private AutoCloseable inject(Fault fault, ChaosHost victim) throws Exception {
        counts.merge(fault.name(), 1, Integer::sum);
        return switch (fault) {
            case DAMAGE -> {
                victim.agent().kill();
                victim.damage(random);
                victim.start();
                yield () -> {};
            }
            case CRASH -> {
                victim.agent().kill();
                yield victim::start;
            }
            case PAUSE -> {
                victim.signal("STOP");
                yield () -> victim.signal("CONT");
            }
            case CUT -> partition(victim);
            case RESET -> victim.resetConnections();
            case FULL_DISK -> {
                victim.fillDisk();
                yield victim::freeDisk;
            }
            case CLOCK_STEP -> {
                victim.stepClock((random.nextBoolean() ? 1 : -1) * (random.nextBoolean() ? 5 : 3_600));
                yield () -> victim.stepClock(0);
            }
        };
    }

    /** Partitions a host from all others, or from two of them. Half of the partitions are one-way. */
    private AutoCloseable partition(ChaosHost victim) throws IOException {
        List<ChaosHost> others = new ArrayList<>(hosts);
        others.remove(victim);
        Collections.shuffle(others, random);
        boolean mutual = random.nextBoolean();
        for (ChaosHost other : others.subList(0, random.nextInt(3) == 0 ? 2 : others.size())) {
            victim.dropFrom(other);
            if (mutual) {
                other.dropFrom(victim);
            }
        }
        return () -> {
            for (ChaosHost host : hosts) {
                host.clearFirewall();
            }
        };
    }

    private void count(JsonNode report) {
        report.properties()
                .forEach(field -> counts.merge(field.getKey(), field.getValue().asInt(), Integer::sum));
    }

    /** Counts the log lines that show the effects of the faults. */
    private void countLines(String... phrases) throws IOException {
        for (ChaosHost host : hosts) {
            for (String phrase : phrases) {
                counts.merge(
                        phrase,
                        (int) host.agent()
                                .log()
                                .lines()
                                .filter(line -> line.contains(phrase))
                                .count(),
                        Integer::sum);
            }
        }
    }
}
