package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.count;
import static io.murmur.ledger.node.LedgerCluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.PartitionRecords;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What agents report while an operator restarts them, moves them and replaces their disks. */
@Timeout(180)
@Tag("slow")
class LedgerStatusIT {
    private static final List<String> FOUNDERS = List.of("a", "b", "c");

    private record Gated(String name, CompletableFuture<Bytes> answer) implements LedgerMachine {
        @Override
        public Bytes apply(Bytes command, PartitionRecords records) {
            return answer.join();
        }
    }

    private static void awaitHealthy(LedgerCluster cluster, String name) {
        cluster.await(name + " finds no trouble", () -> cluster.inspect(name).isEmpty());
    }

    private static void wipe(Path folder, String... names) throws IOException {
        for (String name : names) {
            FileUtils.deleteFully(folder.resolve(name));
        }
    }

    @Test
    @Tag("campaign")
    void everyDiskCanBeReplacedAsSoonAsTheStatusIsClean(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.start("a", "b", "c");
            count(cluster.at("a"), 3);
            awaitHealthy(cluster, "a");
            for (String name : FOUNDERS) {
                cluster.stop(name);
                FOUNDERS.stream()
                        .filter(other -> !other.equals(name))
                        .forEach(other -> assertTrue(!cluster.inspect(other).isEmpty(), other + " misses nothing"));
                wipe(folder, name);
                cluster.start(name);
                cluster.await(
                        "any agent finds no trouble",
                        () -> FOUNDERS.stream()
                                .anyMatch(asked -> cluster.inspect(asked).isEmpty()));
                assertEquals(1, cluster.status(name).shards().getFirst().keys());
            }
            assertEquals(text("3"), cluster.at("a").get("n").join().value());
        }
    }

    @Test
    void aLostLedgerIsATroubleAtEveryAgent(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.start("a", "b", "c");
            count(cluster.at("c"), 1);
            awaitHealthy(cluster, "c");
            cluster.stop("a", "b");
            wipe(folder, "a", "b");
            cluster.start("a", "b", "d");
            for (String name : List.of("a", "b", "c", "d")) {
                cluster.await(name + " reports it unasked", () -> cluster.reports(name, "no leader"));
                cluster.await(
                        name + " names the survivor",
                        () -> cluster.inspect(name).contains("only at c"));
            }
            cluster.stop("c");
            cluster.await("no copy is left", () -> cluster.reports("d", "no replica answers"));
        }
    }

    @Test
    void aResponsiveButLaggingFollowerIsReported(@TempDir Path folder) throws IOException {
        CompletableFuture<Bytes> gate = new CompletableFuture<>();
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.machine = new Gated("gated", CompletableFuture.completedFuture(Bytes.NONE));
            cluster.start("a", "b", "c");
            count(cluster.at("c"), 1);
            cluster.stop("c");
            cluster.at("a")
                    .transact(List.of(new LedgerStep.Call("gated", "p", Bytes.NONE)))
                    .join();
            cluster.machine = new Gated("gated", gate);
            // c receives the whole log, so it could win an election, and would then be no follower.
            cluster.pacing =
                    new LedgerSettings.Pacing(Duration.ofMinutes(10), Duration.ofSeconds(30), Duration.ofHours(1), 50);
            cluster.start("c");
            try {
                cluster.await(
                        "the leader reports it unasked",
                        () -> Stream.of("a", "b").anyMatch(name -> cluster.reports(name, "c has not caught up")));
                cluster.await("c finds it too", () -> cluster.inspect("c").contains("c has not caught up"));
            } finally {
                gate.complete(Bytes.NONE);
            }
            awaitHealthy(cluster, "b");
        }
    }

    @Test
    void agentsKeepTheirReplicasAtNewAddresses(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 2, "a", "b", "c")) {
            cluster.start("a", "b", "c");
            count(cluster.at("a"), 1);
            awaitHealthy(cluster, "a");
            cluster.stop("a", "b", "c");
            cluster.move("a", "b", "c");
            cluster.start("a", "b", "c");
            FOUNDERS.forEach(name -> count(cluster.at(name), 1));

            // The connections that are open must follow too: b and c are the only majority.
            cluster.stop("a", "c");
            cluster.move("c");
            cluster.start("c");
            assertEquals(text("4"), cluster.at("c").get("n").join().value());
            cluster.start("a");
            awaitHealthy(cluster, "b");
            assertEquals(List.of(), cluster.seen(LedgerEvent.Moved.class));
        }
    }
}
