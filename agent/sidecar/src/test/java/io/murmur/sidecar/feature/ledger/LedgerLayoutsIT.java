package io.murmur.sidecar.feature.ledger;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.wire.Bytes;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The ledger in a tree, and over IPv6. */
@Tag("campaign")
@Timeout(300)
class LedgerLayoutsIT {
    @Test
    void fiveReplicasInATreeSurviveTheLossOfAGroup(@TempDir Path folder) throws Exception {
        List<String> names = new ArrayList<>(List.of("a", "b", "c", "d", "e"));
        try (LocalLedger swarm = new LocalLedger(folder, names.toArray(String[]::new))) {
            for (String name : names) {
                swarm.start(name, Map.of("swarm.topology", "hierarchical", "tree.groupMax", "4", "tree.groupMin", "2"));
            }
            swarm.awaitLeaders();
            List<String> pair = new ArrayList<>();
            Eventually.until(() -> {
                pair.clear();
                names.stream()
                        .filter(name -> swarm.agent(name).node().view().roster().live() == 2)
                        .forEach(pair::add);
                return pair.size() == 2;
            });
            Ledger doomed =
                    requireNonNull(swarm.agent(pair.getFirst()).ledger()).ledger();
            long session = doomed.openSession(Duration.ofHours(1)).join();
            doomed.acquire("chief", session, 1, Bytes.NONE, Duration.ZERO).join();
            swarm.at(pair.getFirst(), "ledger put colour red").assertSuccess();
            names.removeAll(pair);
            assertEquals(
                    1,
                    swarm.at(names.getFirst(), "lock --wait=40s chief", "--", "true")
                            .code(),
                    "a live holder keeps its lock for longer than the TTL of a member record");

            pair.forEach(swarm::stop);
            swarm.awaitLeaders();
            assertEquals("red", swarm.at(names.getFirst(), "ledger get colour").assertSuccess());
            assertEquals(
                    1,
                    swarm.at(names.getFirst(), "lock --wait=1s chief", "--", "true")
                            .code(),
                    "the holder may still run");
            requireNonNull(swarm.agent(names.getFirst()).ledger())
                    .ledger()
                    .closeSession(session)
                    .join();
            swarm.at(names.getFirst(), "lock --wait=2m chief", "--", "true").assertSuccess();
        }
    }

    @Test
    void membersReachEachOtherByIpv6(@TempDir Path folder) throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "skipped: no IPv6 here");
        try (LocalLedger swarm = new LocalLedger(folder, "a", "b")) {
            List<Integer> ports = Ports.free(2);
            swarm.start("a", Map.of("ledger.bind", "[::1]:" + ports.getFirst()));
            swarm.start("b", Map.of("ledger.bind", "[::1]:" + ports.getLast()));
            swarm.awaitLeaders();
            swarm.at("a", "ledger put colour red").assertSuccess();
            assertEquals("red", swarm.at("b", "ledger get colour").assertSuccess());
        }
    }
}
