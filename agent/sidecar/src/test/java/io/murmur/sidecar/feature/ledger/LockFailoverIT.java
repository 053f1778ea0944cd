package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.os.process.Processes;
import io.murmur.sidecar.testing.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Partitions, stops and kills real agents while commands hold locks through them and successors wait at another agent.
 * {@code locks.holders} is the number of holders that lose their agent, and {@code locks.together} how many share one
 * fault.
 */
@Tag("campaign")
class LockFailoverIT {
    private static final int HOLDERS = Campaign.runs(100);
    private static final int TOGETHER = Integer.getInteger("locks.together", 5);
    private static final String TTL = System.getProperty("locks.ttl", "5s");

    private final Random random = new Random(Long.getLong("locks.seed", 1));
    private final ChaosCluster cluster = new ChaosCluster();
    private List<ChaosHost> hosts = List.of();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    private enum Fault {
        CUT,
        STOP,
        KILL
    }

    @BeforeEach
    void start() throws IOException {
        hosts = cluster.start(folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void noTwoCommandsRunAtOnce() throws Exception {
        int holders = 0;
        for (int round = 0; holders < HOLDERS; round++) {
            assertTrue(round * TOGETHER < 3 * HOLDERS, "too many holders lose their lock before the fault");
            for (ChaosHost host : hosts) {
                host.agent()
                        .await(
                                host.name() + " has no trouble",
                                () -> host.status().code() == 0);
            }
            Collections.shuffle(hosts, random);
            Fault fault = Fault.values()[round % Fault.values().length];
            long startNanos = System.nanoTime();
            holders += handOver("round" + round, fault, hosts.getFirst(), hosts.getLast());
            System.out.printf(
                    "%s of %s: no overlap, %d holders so far, %d ms%n",
                    fault,
                    hosts.getFirst().name(),
                    holders,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        }
    }

    /** Returns how many holders the fault hit. On a busy machine, a long election may cost some their lock earlier. */
    private int handOver(String round, Fault fault, ChaosHost victim, ChaosHost other) throws Exception {
        List<LockHandover> locks = IntStream.range(0, TOGETHER)
                .mapToObj(number -> new LockHandover(folder, round + "-" + number))
                .toList();
        List<CompletableFuture<CommandRun>> holders = locks.stream()
                .map(lock -> LockHandover.run(lock.holder(api(victim), TTL)))
                .toList();
        locks.forEach(LockHandover::awaitHolder);
        List<CompletableFuture<CommandRun>> successors = locks.stream()
                .map(lock -> LockHandover.run(lock.successor(api(other))))
                .toList();
        for (int i = 0; i < TOGETHER; i++) {
            LockHandover lock = locks.get(i);
            CompletableFuture<CommandRun> successor = successors.get(i);
            Processes.await("a successor waits for " + lock.lock(), () -> successor.isDone() || hasWaiter(other, lock));
        }
        int waiting =
                (int) locks.stream().filter(lock -> hasWaiter(other, lock)).count();

        AutoCloseable repair = inject(fault, victim);
        for (CompletableFuture<CommandRun> successor : successors) {
            successor.get(1, TimeUnit.MINUTES).assertSuccess();
        }
        repair.close();
        for (CompletableFuture<CommandRun> holder : holders) {
            assertEquals(3, holder.get(1, TimeUnit.MINUTES).code());
        }
        locks.forEach(LockHandover::assertNoOverlap);
        return waiting;
    }

    /** Injects a fault, and returns the action that repairs it. */
    private AutoCloseable inject(Fault fault, ChaosHost victim) throws Exception {
        String link = "-n " + ChaosHost.HUB + " link set dev " + victim.name();
        switch (fault) {
            case CUT -> ChaosHost.ip(link + " nomaster");
            case STOP -> victim.agent().stop();
            case KILL -> victim.agent().kill();
        }
        return fault == Fault.CUT ? () -> ChaosHost.ip(link + " master hub") : victim::start;
    }

    private static boolean hasWaiter(ChaosHost host, LockHandover lock) {
        CommandRun holders = CommandRun.of("ledger", "holders", "--json", "--api=" + api(host), lock.lock());
        return holders.code() == 0
                && Json.read(holders.out(), LockDocument.class).waiting() == 1;
    }

    private static String api(ChaosHost host) {
        return "unix:" + host.socket();
    }
}
