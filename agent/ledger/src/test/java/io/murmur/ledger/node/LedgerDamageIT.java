package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.count;
import static io.murmur.ledger.node.LedgerCluster.failure;
import static io.murmur.ledger.node.LedgerCluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.raft.ReplicaDamage;
import io.murmur.ledger.raft.ReplicaDamage.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What damaged replicas report, and the ways of healing that {@link DamageCampaignIT} does not reach. */
@Timeout(180)
@Tag("slow")
class LedgerDamageIT {
    private final Random random = new Random(1);

    @Test
    void aReplicaThatLostEntriesReportsItAndElectsNoStaleLeader(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            startAll(cluster);
            cluster.stop("c");
            count(cluster.at("a"), 20);
            cluster.stop("a", "b");
            // Without marks, the directory is like one of release 0.2, and does not show how much is lost.
            for (Path mark : Target.MARK.find(folder.resolve("b"))) {
                Files.delete(mark);
            }
            Path segment = Target.ALL_SEGMENTS.find(folder.resolve("b")).getFirst();
            Files.write(segment, new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9});
            Path setAside = segment.resolveSibling("../damaged");

            cluster.start("b", "c");
            cluster.await("b names the file", () -> cluster.reports("b", segment + " is damaged at byte 0"));
            assertEquals(
                    LedgerException.Reason.UNAVAILABLE,
                    failure(cluster.at("c").within(Duration.ofSeconds(2)).get("n")));
            assertTrue(Files.exists(setAside));

            cluster.start("a");
            cluster.await("b heals", () -> !cluster.reports("b", "lost entries"));
            assertFalse(Files.exists(setAside));
            cluster.stop("a");
            assertEquals(text("21"), cluster.at("c").get("n").join().value());
        }
    }

    @Test
    void anIdleLeaderRefillsAnOldCopyThatItKnowsToHaveHadMore(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            String follower = startAll(cluster).getLast();
            cluster.stop(follower);
            ReplicaDamage.copy(folder.resolve(follower), folder.resolve("copy"));
            cluster.start(follower);
            cluster.at(follower).put("new", text("1")).join();
            cluster.await("the follower has it", () -> shard(cluster, follower).keys() == 2);
            cluster.await(
                    "the leader knows that", () -> cluster.inspect(follower).isEmpty());
            count(cluster.at(follower), 3);
            cluster.stop(follower);
            ReplicaDamage.copy(folder.resolve("copy"), folder.resolve(follower));

            cluster.start(follower);
            cluster.await(
                    "it heals", () -> !cluster.seen(LedgerEvent.Healed.class).isEmpty());
            cluster.await("it has both keys", () -> shard(cluster, follower).keys() == 2);
            assertTrue(found(cluster, "is an old copy"));
        }
    }

    @Test
    @Tag("campaign")
    void aLeaderDoesNotPassOnASnapshotThatWasDamagedWhileItRan(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.pacing = new LedgerSettings.Pacing(
                    Duration.ofMillis(500), Duration.ofSeconds(30), Duration.ofMinutes(5), 30);
            List<String> names = startAll(cluster);
            String late = names.removeFirst();
            cluster.stop(late);
            count(cluster.at(names.getFirst()), 30);
            cluster.await(
                    "snapshots",
                    () -> names.stream().allMatch(name -> shard(cluster, name).snapshotBytes() > 0));
            putLeaderFirst(cluster, names);
            ReplicaDamage.BIT.apply(folder.resolve(names.getFirst()), Target.SNAPSHOT, random);
            ReplicaDamage.DELETION.apply(folder.resolve(late), Target.ALL_SEGMENTS, random);

            cluster.start(late);
            cluster.await(
                    "both heal", () -> cluster.seen(LedgerEvent.Healed.class).size() == 2);
            assertEquals(
                    1,
                    cluster.seen(LedgerEvent.Repaired.class).stream()
                            .filter(repair -> repair.message().matches("\\S+/snapshot\\.\\S+ is damaged.*"))
                            .count());
            assertEquals(text("31"), cluster.at(late).get("n").join().value());
        }
    }

    @Test
    void aSoleReplicaStopsUntilItsFilesAreBack(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a")) {
            cluster.start("a");
            count(cluster.at("a"), 5);
            cluster.stop("a");
            Path segment = Target.OPEN_SEGMENT.find(folder.resolve("a")).getFirst();
            Files.move(segment, folder.resolve("away"));

            cluster.start("a");
            cluster.await("it stops", () -> cluster.reports("a", "the replica is stopped: it holds no entries"));
            assertTrue(cluster.reports("a", "Keep the directory"));
            DurableFiles.rename(folder.resolve("away"), segment);
            assertEquals(text("5"), cluster.at("a").get("n").join().value());
        }
    }

    /** Starts three agents, gives each the counter with the value 1, and returns their names with the leader first. */
    private static List<String> startAll(LedgerCluster cluster) throws IOException {
        List<String> names = new ArrayList<>(List.of("a", "b", "c"));
        cluster.start("a", "b", "c");
        count(cluster.at("a"), 1);
        cluster.await(
                "all have it",
                () -> names.stream().allMatch(name -> shard(cluster, name).keys() == 1));
        putLeaderFirst(cluster, names);
        return names;
    }

    private static void putLeaderFirst(LedgerCluster cluster, List<String> names) {
        cluster.await("a leader", () -> {
            Collections.rotate(names, 1);
            return shard(cluster, names.getFirst()).part() == LedgerStatus.Part.LEADER;
        });
    }

    private static LedgerStatus.OfShard shard(LedgerCluster cluster, String name) {
        return cluster.at(name).status().shards().getFirst();
    }

    private static boolean found(LedgerCluster cluster, String words) {
        return cluster.seen(LedgerEvent.Repaired.class).stream()
                .anyMatch(repair -> repair.message().contains(words));
    }
}
