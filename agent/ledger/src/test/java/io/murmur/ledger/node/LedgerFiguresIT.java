package io.murmur.ledger.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.exchange.ExchangeAudit;
import io.murmur.ledger.exchange.TradingFloor;
import io.murmur.protocol.testing.Campaign;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures the ledger's figures in docs/reference/benchmarks.md. It prints times, and asserts only that nothing is lost. */
@Tag("campaign")
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LedgerFiguresIT {
    /** Per second, for three shards. It exceeds the target rate, because the books reject some orders. */
    private static final int ORDERS_OFFERED = 4500;

    private static final LedgerSettings.Pacing LONG_TIMEOUTS =
            new LedgerSettings.Pacing(Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMinutes(5), 20_000);

    @Test
    void threeShardsAgainstOne(@TempDir Path folder) throws IOException {
        String[] three = {"a", "b", "c"};
        String[] nine = {"a", "b", "c", "d", "e", "f", "g", "h", "i"};
        try (var small = new LedgerCluster(folder.resolve("1"), 1, three);
                var large = new LedgerCluster(folder.resolve("3"), 3, nine)) {
            List<Ledger> one = startInMemory(small, three);
            List<Ledger> all = startInMemory(large, nine);
            for (int round = 1; round <= 6; round++) {
                long single = writesPerSecond(one, 512);
                long triple = writesPerSecond(all, 3 * 512);
                System.out.printf(
                        "round %d: one shard %d writes/s, three %d: %.2f x%n",
                        round, single, triple, (double) triple / single);
            }
        }
    }

    private static List<Ledger> startInMemory(LedgerCluster cluster, String[] names) throws IOException {
        cluster.pacing = LONG_TIMEOUTS;
        cluster.durable = false;
        cluster.start(names);
        List<Ledger> ledgers = Stream.of(names).map(cluster::at).toList();
        ledgers.forEach(ledger -> ledger.list("", "", 1).join());
        return ledgers;
    }

    private static long writesPerSecond(List<Ledger> agents, int writers) {
        Bytes value = Bytes.of(new byte[100]);
        LongAdder writes = new LongAdder();
        long began = System.nanoTime();
        IntStream.range(0, writers)
                .mapToObj(writer -> CompletableFuture.runAsync(
                        () -> {
                            Ledger ledger = agents.get(writer % agents.size());
                            for (long version = 0; secondsSince(began) < 3; writes.increment()) {
                                long next = ledger.put("key" + writer, value).join();
                                assertTrue(next > version);
                                version = next;
                            }
                        },
                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        return Math.round(writes.doubleValue() / secondsSince(began));
    }

    @Test
    void leaderKilled(@TempDir Path folder) throws IOException {
        try (var agents = new LedgerProcesses(folder, 3, 1)) {
            Ledger ledger = agents.ledger().within(Duration.ofMinutes(1));
            List<LedgerStep> add = List.of(new LedgerStep.Add("n", 1));
            double[] seconds = new double[Campaign.runs(50)];
            for (int kill = 0; kill < seconds.length; kill++) {
                IntStream.range(0, 19).forEach(_ -> ledger.transact(add).join());
                String leader = agents.leader(0);
                long began = System.nanoTime();
                agents.kill(leader);
                assertEquals(
                        LedgerCluster.text("" + 20 * (kill + 1)),
                        ledger.transact(add).join().last().value());
                seconds[kill] = secondsSince(began);
                System.out.printf("%.2f ", seconds[kill]);
                agents.start(leader);
                agents.awaitLeaderAt(leader);
            }
            Arrays.sort(seconds);
            System.out.printf(
                    "%nnext commit: median %.2f s, worst %.2f s%n",
                    seconds[seconds.length / 2], seconds[seconds.length - 1]);
        }
    }

    /** A follower returns without its disk. The time runs from the leader's invitation until the state is loaded. */
    @Test
    void stateTransfer(@TempDir Path folder) throws IOException {
        try (var cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.pacing = LONG_TIMEOUTS;
            cluster.start("a", "b", "c");
            byte[] value = new byte[64 << 10];
            new Random(1).nextBytes(value);
            int keys = 1600;
            for (int first = 0; first < keys; first += 100) {
                IntStream.range(first, first + 100)
                        .mapToObj(i -> cluster.at("a").put("k" + i, Bytes.of(value)))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            double megabytes = keys * (value.length / 1e6);
            for (int round = 1; round <= 4; round++) {
                double seconds = replaceFollower(cluster, folder, keys);
                long began = System.nanoTime();
                try (OutputStream out = Files.newOutputStream(folder.resolve("plain" + round))) {
                    for (int i = 0; i < keys; i++) {
                        out.write(value);
                    }
                    DurableFiles.sync(folder.resolve("plain" + round));
                }
                System.out.printf(
                        "round %d: %.0f MB at %.0f MB/s; a plain file at %.0f MB/s%n",
                        round, megabytes, megabytes / seconds, megabytes / secondsSince(began));
            }
        }
    }

    private static double replaceFollower(LedgerCluster cluster, Path folder, int keys) throws IOException {
        String name = cluster.status("a").shards().getFirst().part() == LedgerStatus.Part.LEADER ? "b" : "a";
        cluster.stop(name);
        FileUtils.deleteFully(folder.resolve(name));
        cluster.events.clear();
        cluster.start(name);
        cluster.await("the invitation", () -> Files.exists(folder.resolve(name).resolve("shards")));
        long began = System.nanoTime();
        cluster.await("all keys", () -> cluster.status(name).shards().getFirst().keys() == keys);
        double seconds = secondsSince(began);
        cluster.await("the move", () -> !cluster.seen(LedgerEvent.Moved.class).isEmpty());
        return seconds;
    }

    /** The leaders of the shards are in turn killed and paused. */
    @Test
    void exchangeUnderChaos(@TempDir Path folder) throws IOException {
        try (var agents = new LedgerProcesses(folder, 9, 3)) {
            TradingFloor floor = new TradingFloor(agents.ledger()::transact, 1);
            floor.trade(ORDERS_OFFERED, Duration.ofSeconds(20));
            long before = floor.orders();
            long began = System.nanoTime();
            var trading = CompletableFuture.runAsync(() -> floor.trade(ORDERS_OFFERED, Duration.ofSeconds(40)));
            int faults = 0;
            for (; !trading.isDone(); faults++) {
                String leader = agents.leader(faults % 3);
                if (faults % 2 == 0) {
                    agents.kill(leader);
                    agents.start(leader);
                } else {
                    agents.signal(leader, "STOP");
                    tradeFor(trading, 2);
                    agents.signal(leader, "CONT");
                }
                tradeFor(trading, 8);
            }
            double rate = (floor.orders() - before) / secondsSince(began) / 3;
            ExchangeAudit audit = floor.audit();
            System.out.printf("%.0f orders/s a shard, %d faults, %s%n", rate, faults, audit);
            assertEquals(List.of(), audit.faults());
            assertEquals(floor.orders(), audit.orders());
        }
    }

    private static void tradeFor(CompletableFuture<?> trading, int seconds) {
        trading.thenApply(_ -> true)
                .completeOnTimeout(false, seconds, TimeUnit.SECONDS)
                .join();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
