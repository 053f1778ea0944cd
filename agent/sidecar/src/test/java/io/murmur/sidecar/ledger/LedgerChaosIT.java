package io.murmur.sidecar.ledger;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.ShardDocument;
import io.murmur.sidecar.ledger.LocalLedger.Ran;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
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
 * Five real agents suffer faults while ten clients work, and Porcupine checks each history. The agents live on between
 * histories, so later ones meet what earlier faults have left. Every fifth history has a backup, which is restored at its
 * end. Processes of {@code murmur lock} compete throughout. A failure leaves the logs and the history in the folder.
 */
@Tag("campaign")
class LedgerChaosIT {
    private static final int HISTORIES = Integer.getInteger("ledger.histories", 100);
    private static final Path FAKETIME =
            Path.of(System.getProperty("faketime", "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"));
    private static final List<Harm> HARMS = Stream.of(Harm.values())
            .filter(harm -> harm.name().matches(System.getProperty("ledger.harms", ".*")))
            .toList();

    private final Random dice = new Random(Long.getLong("ledger.seed", 1));
    private final List<ChaosHost> hosts = new ArrayList<>();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    private enum Harm {
        DAMAGE,
        CRASH,
        PAUSE,
        CUT,
        RESET,
        FULL_DISK,
        CLOCK_STEP
    }

    @BeforeEach
    void build() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "skipped: namespaces need root");
        assumeTrue(Files.exists(FAKETIME), "skipped: there is no " + FAKETIME + "; -Dfaketime names libfaketime");
        List.of("ip", "nft", "go", "flock").forEach(Program::onThePath);
        ChaosHost.ip("netns add " + ChaosHost.HUB);
        parts.push(() -> ChaosHost.ip("netns delete " + ChaosHost.HUB));
        ChaosHost.ip("-n " + ChaosHost.HUB + " link add name hub up type bridge");
        String key = Keyring.generate(new SecureRandom());
        for (String name : ChaosHost.NAMES) {
            ChaosHost host = new ChaosHost(folder, name, key, FAKETIME);
            parts.push(host);
            hosts.add(host);
            host.build();
            host.start();
        }
    }

    @AfterEach
    void tearDown() {
        assertAll(parts.stream().map(part -> part::close));
    }

    @Test
    void everyHistoryIsLinearizableAndNoAcknowledgedWriteIsLost() throws Exception {
        GoClients clients = GoClients.build(folder);
        awaitWell(hosts);
        try (LockContenders locks = new LockContenders(folder)) {
            for (int number = 0; number < HISTORIES; number++) {
                long began = System.nanoTime();
                locks.refill(hosts);
                history(clients, locks, number);
                counts.put("lock commands", locks.check());
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
                System.out.println("history " + number + " took " + millis + " ms in " + folder + ": " + counts);
            }
        }
        for (ChaosHost host : hosts) {
            host.agent().kill();
        }
        for (ChaosHost host : hosts) {
            host.start();
        }
        awaitWell(hosts);
        count(GoClients.report(clients.start(List.of("kept", hosts.getFirst().socket()))));
        countLines("has moved from", "has received a snapshot", "left open", "No space left");
        System.out.println("after all five were killed: " + counts);
        assertEquals(HISTORIES, counts.get("linearizable"));
        assertTrue(counts.getOrDefault("falsified: Illegal", 0) > HISTORIES / 2, "the histories say too little");
        assertEquals(0, counts.getOrDefault("falsified: Ok", 0), "the checker accepts a stale read");
        assertTrue(counts.getOrDefault("under a lock", 0) > HISTORIES, "the lock is hardly taken");
        assertTrue(
                counts.getOrDefault("lock commands", 0) >= HISTORIES / 3, "too few commands have run under the lock");
    }

    private void awaitWell(List<ChaosHost> asked) throws Exception {
        for (ChaosHost host : asked) {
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
            suffer(working, HARMS.get(number % HARMS.size()), victims, saved);
            locks.release();
            if (saved.get()) {
                exchange(working, "restore");
                awaitWell(hosts);
                order.getFirst().ledger("restore", backup(), "--replace").done();
                counts.merge("restores", 1, Integer::sum);
            }
            count(GoClients.report(working));
            awaitWell(victims);
        } finally {
            working.destroyForcibly();
        }
    }

    /**
     * One fault meets a leader. In half of the histories a second one meets the agent of the lock's holder, or another agent,
     * which may cost the quorum. Only one replica is damaged at a time.
     */
    private void suffer(Process working, Harm first, List<ChaosHost> victims, Runnable meanwhile) throws Exception {
        List<AutoCloseable> cures = new ArrayList<>();
        cures.add(inflict(first, victims.getFirst()));
        Thread.startVirtualThread(meanwhile);
        work(working, dice.nextInt(1_000));
        Harm second = HARMS.get(dice.nextInt(HARMS.size()));
        if (dice.nextBoolean() && second != Harm.DAMAGE) {
            cures.add(inflict(second, victims.getLast()));
        }
        work(working, 2_000);
        for (AutoCloseable cure : cures) {
            cure.close();
        }
    }

    /** Takes a backup while the clients work. Faults may make attempts fail. */
    private boolean backUp(Process working, ChaosHost host) throws Exception {
        Files.deleteIfExists(Path.of(backup()));
        host.agent().awaitNone("a backup succeeds", () -> {
            exchange(working, "backup");
            Ran attempt = host.ledger("backup", backup());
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
        String leader = shards.get(dice.nextInt(shards.size())).leader();
        List<ChaosHost> order = new ArrayList<>(hosts);
        Collections.shuffle(order, dice);
        order.sort(Comparator.comparing(host -> !host.name().equals(leader)));
        return order;
    }

    private static void work(Process clients, int millis) throws InterruptedException {
        clients.waitFor(millis, TimeUnit.MILLISECONDS);
    }

    /** Begins a fault, and returns what ends it. */
    private AutoCloseable inflict(Harm harm, ChaosHost victim) throws Exception {
        counts.merge(harm.name(), 1, Integer::sum);
        return switch (harm) {
            case DAMAGE -> {
                victim.agent().kill();
                victim.damage(dice);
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
            case CUT -> cut(victim);
            case RESET -> victim.resetConnections();
            case FULL_DISK -> {
                victim.fillDisk();
                yield victim::freeDisk;
            }
            case CLOCK_STEP -> {
                victim.stepClock((dice.nextBoolean() ? 1 : -1) * (dice.nextBoolean() ? 5 : 3_600));
                yield () -> victim.stepClock(0);
            }
        };
    }

    /** Cuts a host from all others, or from two of them. Half of the cuts are in one direction only. */
    private AutoCloseable cut(ChaosHost victim) throws IOException {
        List<ChaosHost> others = new ArrayList<>(hosts);
        others.remove(victim);
        Collections.shuffle(others, dice);
        boolean mutual = dice.nextBoolean();
        for (ChaosHost other : others.subList(0, dice.nextInt(3) == 0 ? 2 : others.size())) {
            victim.ignore(other);
            if (mutual) {
                other.ignore(victim);
            }
        }
        return () -> {
            for (ChaosHost host : hosts) {
                host.hearAll();
            }
        };
    }

    private void count(JsonNode report) {
        report.properties()
                .forEach(field -> counts.merge(field.getKey(), field.getValue().asInt(), Integer::sum));
    }

    /** Counts lines of the logs that show what the faults have caused. */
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
