package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.count;
import static io.murmur.ledger.node.LedgerCluster.failure;
import static io.murmur.ledger.node.LedgerCluster.text;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.exchange.TradingFloor;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents that come, go, and lose their disks. */
@Timeout(180)
class LedgerMembersIT {

    @Test
    @Tag("slow")
    void aSoleFounderRecruitsItsReplicasAndNeverFoundsASecondLedger(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.soleFounder = "b";
            cluster.start("a", "b");
            cluster.await("two agents are too few", () -> cluster.reports("b", "waits for 1 more of its 3 agents"));
            cluster.start("c");
            count(cluster.at("a"), 3);
            String ledger = cluster.at("c").status().ledger();
            cluster.stop("a", "b", "c");
            FileUtils.deleteFully(folder.resolve("b"));

            cluster.start("b", "a", "c");

            assertEquals(ledger, cluster.at("b").status().ledger());
        }
    }

    @Test
    @Tag("slow")
    void anAgentWithoutItsDiskNeitherFoundsAgainNorVotesUnderItsOldId(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.start("a", "b");
            cluster.await("a majority is not enough to found", () -> cluster.reports("a", "waits for the founders c"));
            cluster.start("c");
            String ledger = cluster.at("c").status().ledger();
            cluster.stop("c");
            count(cluster.at("a"), 60);
            cluster.await(
                    "snapshots", () -> cluster.status("b").shards().getFirst().snapshotBytes() > 0);
            cluster.stop("a", "b");
            FileUtils.deleteFully(folder.resolve("a"));

            // Only b has the writes. If a and c made a majority, they would be lost.
            cluster.start("a", "c");
            assertEquals(ledger, cluster.at("a").status().ledger());
            assertEquals(
                    LedgerException.Reason.UNAVAILABLE,
                    failure(cluster.at("a").within(Duration.ofSeconds(1)).get("n")));

            cluster.start("b");
            cluster.await(
                    "a is a member again",
                    () -> !cluster.seen(LedgerEvent.Moved.class).isEmpty());
            cluster.stop("b");
            assertEquals(text("60"), cluster.at("a").get("n").join().value());
        }
    }

    @Test
    @Tag("slow")
    void aDeadMemberIsReplacedAndItsSessionsLastUntilTheyExpire(@TempDir Path folder) throws IOException {
        // The snapshot must also arrive in a directory that is named by a relative path and a link.
        Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("disk")));
        try (LedgerCluster cluster =
                new LedgerCluster(Path.of("").toAbsolutePath().relativize(link), 1, "a", "b", "c")) {
            cluster.pacing = new LedgerSettings.Pacing(
                    Duration.ofMillis(200), Duration.ofSeconds(30), Duration.ofSeconds(1), 10);
            cluster.durable = false;
            cluster.start("a", "b", "c");
            long lasting = cluster.at("c").openSession(Duration.ofHours(1)).join();
            cluster.at("a").openSession(Duration.ofSeconds(1)).join();
            count(cluster.at("a"), 20);
            cluster.stop("c");
            cluster.await(
                    "the short session expires",
                    () -> cluster.status("a").shards().getFirst().sessions() == 1);
            assertEquals(
                    List.of("a", "b", "c"),
                    cluster.status("a").shards().getFirst().members());
            cluster.start("d");
            cluster.await(
                    "d takes over",
                    () -> cluster.status("a").shards().getFirst().members().equals(List.of("a", "b", "d")));
            cluster.await(
                    "by a snapshot",
                    () -> !cluster.seen(LedgerEvent.SnapshotInstalled.class).isEmpty());
            cluster.stop("a");
            assertEquals(text("20"), cluster.at("d").get("n").join().value());
            assertEquals("c", cluster.at("d").renewSession(lasting).join().owner());
        }
    }

    @Test
    void aDirectoryOrPortThatCannotBeUsedIsNamed(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a")) {
            try (ServerSocket _ = new ServerSocket(cluster.port("a"), 1, InetAddress.getLoopbackAddress())) {
                assertRefused(cluster, "cannot listen on");
            }
            cluster.start("a");
            count(cluster.at("a"), 1);
            assertRefused(cluster, "another agent uses");
            cluster.stop("a");
            Files.createSymbolicLink(folder.resolve("b"), folder.resolve("a"));
            String misnamed = String.valueOf(
                    assertThrows(IOException.class, () -> cluster.start("b")).getMessage());
            assertTrue(misnamed.contains("belongs to a, not to b"), misnamed);
            FileUtils.deleteFully(folder.resolve("a/shards"));
            assertRefused(cluster, "has lost shard 0");
            cluster.durable = false;
            assertRefused(cluster, "holds a durable ledger");
        }
    }

    @Test
    @Tag("campaign")
    void shardsSpreadOverNewAgentsWhileNoRequestFails(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 3, "a", "b", "c")) {
            cluster.start("a", "b", "c");
            Ledger ledger = cluster.at("a");
            List<LedgerStep> steps = TradingFloor.SYMBOLS.stream()
                    .<LedgerStep>map(key -> new LedgerStep.Add(key, 1))
                    .toList();
            cluster.start("d", "e", "f", "g", "h", "i");
            AtomicLong done = new AtomicLong();
            cluster.await("each agent has one replica", () -> {
                Bytes expected = text(Long.toString(done.incrementAndGet()));
                ledger.transact(steps).join().values().forEach(value -> assertEquals(expected, value.value()));
                return "abcdefghi".chars().allMatch(name -> replicas(cluster, Character.toString(name)) == 1);
            });
            cluster.await(
                    "old replicas are deleted",
                    () -> requireNonNull(folder.resolve("a/shards").toFile().list()).length == 1);
        }
    }

    @Test
    @Tag("campaign")
    void shardsWithOneReplicaMoveToNewAgents(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 2, "a")) {
            cluster.start("a");
            TradingFloor.SYMBOLS.forEach(
                    key -> cluster.at("a").put(key, text(key)).join());
            cluster.start("b");
            cluster.await("one moves", () -> replicas(cluster, "a") == 1 && replicas(cluster, "b") == 1);
            assertEquals(15, cluster.at("b").list("", "", 100).join().values().size());
        }
    }

    @Test
    @Tag("campaign")
    void theLogIsCompactedWhileAMemberIsAwayAndThatMemberCatchesUp(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.start("a", "b", "c");
            count(cluster.at("c"), 1);
            cluster.stop("c");
            for (int i = 0; i < 400; i++) {
                cluster.at("a")
                        .put("long", Bytes.of(new byte[LedgerLimits.VALUE_BYTES_MAX]))
                        .join();
            }
            Path log =
                    FramedFiles.list(folder.resolve("a/shards"), "").getFirst().resolve("current");
            cluster.await(
                    "most of 27 segments are gone",
                    () -> requireNonNull(log.toFile().list()).length < 10);
            cluster.start("c");
            cluster.await(
                    "c gets a snapshot",
                    () -> !cluster.seen(LedgerEvent.SnapshotInstalled.class).isEmpty());
            cluster.stop("a", "c");
            cluster.start("c");
            count(cluster.at("c"), 1);
            assertEquals(text("2"), cluster.at("c").get("n").join().value());
        }
    }

    private static long replicas(LedgerCluster cluster, String name) {
        return cluster.status(name).shards().stream()
                .filter(shard -> shard.part() != LedgerStatus.Part.NONE)
                .count();
    }

    private static void assertRefused(LedgerCluster cluster, String words) {
        String message = String.valueOf(
                assertThrows(IOException.class, () -> cluster.start("a")).getMessage());
        assertTrue(message.contains(words), message);
    }
}
