package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.count;
import static io.murmur.ledger.node.LedgerCluster.failure;
import static io.murmur.ledger.node.LedgerCluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.protocol.testing.TcpRelay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections between agents that break, or lose their key. */
@Timeout(180)
@Tag("slow")
class LedgerConnectionsIT {
    @Test
    void anEntryCommitsThoughItsAcknowledgementIsLostWithTheConnection(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b");
                TcpRelay toA = new TcpRelay(cluster.port("a"));
                TcpRelay toB = new TcpRelay(cluster.port("b"))) {
            // An election would hide the fault.
            cluster.pacing =
                    new LedgerSettings.Pacing(Duration.ofSeconds(1), Duration.ofSeconds(30), Duration.ofMinutes(5), 50);
            cluster.advertisedPorts.putAll(Map.of("a", toA.port(), "b", toB.port()));
            cluster.start("a", "b");
            for (int cuts = 0; cuts < 3; cuts++) {
                count(cluster.at("a"), 1);
                boolean aLeads =
                        cluster.status("a").shards().getFirst().leader().equals("a");
                (aLeads ? toB : toA).loseNextResponse();
                count(cluster.at(aLeads ? "a" : "b"), 1);
            }
            assertEquals(text("6"), cluster.at("b").get("n").join().value());
        }
    }

    @Test
    void theLedgerSurvivesKeyRotationAndRejectsAnAgentWithTheRemovedKey(@TempDir Path folder) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            // c accepts the new key from the start and never reconnects, so only the others can shut it out.
            List.of("a", "b", "c").forEach(name -> cluster.secrets.put(name, List.of(text("old"), text("new"))));
            cluster.start("a", "b", "c");
            List.of("a", "b", "c").forEach(name -> count(cluster.at(name), 1));
            // The report of a slow first election outlasts it, and would pass for the one below.
            cluster.await("c has a leader", () -> !cluster.reports("c", "no leader"));
            List.of("a", "b").forEach(name -> cluster.secrets.put(name, List.of(text("new"))));
            cluster.await("c gets no entries", () -> cluster.reports("c", "no leader"));
            List.of("a", "b").forEach(name -> count(cluster.at(name), 1));
            assertEquals(
                    LedgerException.Reason.UNAVAILABLE,
                    failure(cluster.at("c").within(Duration.ofSeconds(1)).get("n")));
            cluster.secrets.put("c", List.of(text("new")));
            cluster.stop("a");
            assertEquals(text("5"), cluster.at("c").get("n").join().value());
        }
    }
}
