package io.murmur.sidecar.feature.ledger;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.link.PeerLinks;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.state.Sharding;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.testing.TestAuthority;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Times how the ledgers of nine agents shut out a tenth, which leads a shard. Reads the sockets from /proc. */
@Tag("campaign")
@EnabledOnOs(OS.LINUX)
@Timeout(240)
class LedgerRevocationIT {
    private static final List<String> NAMES =
            IntStream.range(0, 10).mapToObj(number -> "agent-" + number).toList();
    private static final Duration GOAL = Duration.ofSeconds(5);

    private final Path folder;
    private final TestAuthority authority;

    LedgerRevocationIT(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder);
    }

    @Test
    void aRevokedLeaderAmongTenIsRefusedByAllWithinFiveSeconds() throws Exception {
        try (LocalLedger ledger = new LocalLedger(folder, NAMES.toArray(String[]::new))) {
            form(ledger);
            String revoked = leaderThatAlsoFollows(ledger);
            List<String> others =
                    NAMES.stream().filter(name -> !name.equals(revoked)).toList();
            authority.sign("revoke", authority.file(revoked, "passport"));
            LedgerSwarm identity = host(ledger, revoked).swarm();
            SwarmTls tls = new SwarmTls(identity::secrets, identity.identity());
            try (PeerLinks open = new PeerLinks(tls.forClient());
                    ExecutorService threads = Executors.newCachedThreadPool()) {
                awaitAll(ledger, others, open, "another member has its address");
                Set<String> connections = connectionsTo(ledger.port(revoked));
                assertFalse(connections.isEmpty());

                long start = System.nanoTime();
                ledger.at(others.getFirst(), "revoke " + authority.file(revoked, "revocation"))
                        .assertSuccess();
                Future<Duration> closed = threads.submit(() -> {
                    Eventually.until(() -> Collections.disjoint(connections, connectionsTo(ledger.port(revoked))));
                    return since(start);
                });
                awaitAll(ledger, others, open, "removed or revoked");
                Duration rejected = since(start);
                Future<Duration> written = threads.submit(() -> {
                    writeToAllShards(host(ledger, others.getFirst()).ledger());
                    return since(start);
                });
                try (PeerLinks fresh = new PeerLinks(tls.forClient())) {
                    awaitAll(ledger, others, fresh, "does not answer");
                }
                Duration refused = since(start);

                System.out.printf(
                        "%d connections to the revoked agent closed after %d ms; its requests rejected after %d ms, its"
                                + " handshakes after %d ms; all shards written after %d ms; load average %.1f%n",
                        connections.size(),
                        closed.get().toMillis(),
                        rejected.toMillis(),
                        refused.toMillis(),
                        written.get().toMillis(),
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
                assertTrue(closed.get().compareTo(GOAL) < 0 && refused.compareTo(GOAL) < 0);
            }
        }
    }

    private void form(LocalLedger ledger) throws Exception {

        for (String name : NAMES) {
            ledger.start(
                    name,
                    Map.of(
                            "security.authority", authority.publicFile().toString(),
                            "security.passport",
                                    authority.file(name, "passport").toString(),
                            "security.envelopeMin", "3",
                            "security.admission", "passport",
                            "ledger.shards", "8",
                            "ledger.replicas", "3",
                            "ledger.electionTimeout", "400ms"));
            Eventually.until(() -> Files.exists(authority.file(name, "request")));
            authority.sign("issue", authority.file(name, "request"));
        }
        ledger.awaitLeaders();
        Eventually.until(
                () -> host(ledger, NAMES.getFirst()).inspect().troubles().isEmpty());
    }

    private static String leaderThatAlsoFollows(LocalLedger ledger) {
        return NAMES.stream()
                .filter(name -> host(ledger, name).ledger().status().shards().stream()
                        .map(LedgerStatus.OfShard::part)
                        .toList()
                        .containsAll(List.of(LedgerStatus.Part.LEADER, LedgerStatus.Part.FOLLOWER)))
                .findFirst()
                .orElseThrow();
    }

    private static void writeToAllShards(Ledger ledger) {
        int shards = ledger.status().shards().size();
        Map<Integer, CompletableFuture<?>> writes = new HashMap<>();
        for (int number = 0; writes.size() < shards; number++) {
            String key = "key-" + number;
            writes.computeIfAbsent(
                    Sharding.shardOf(key, shards), _ -> ledger.transact(List.of(new LedgerStep.Add(key, 1))));
        }
        writes.values().forEach(CompletableFuture::join);
    }

    /** Sends a request that names no member, and returns why it is declined. */
    private static String probe(PeerLinks links, int port) {
        PeerRequest request = new PeerRequest("", "", 0, new PeerRequest.ShowCharter());
        return assertInstanceOf(PeerReply.Declined.class, links.sendAndWait("127.0.0.1:" + port, request, GOAL))
                .why();
    }

    private static void awaitAll(LocalLedger ledger, List<String> agents, PeerLinks links, String reason) {
        agents.stream()
                .map(name -> CompletableFuture.runAsync(
                        () -> Eventually.until(
                                () -> probe(links, ledger.port(name)).contains(reason)),
                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Returns the local addresses of the established TCP connections to a port. */
    private static Set<String> connectionsTo(int port) throws IOException {
        Set<String> found = new HashSet<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] columns = line.strip().split(" +", -1);
                if (columns[2].endsWith(":%04X".formatted(port)) && columns[3].equals("01")) {
                    found.add(columns[1]);
                }
            }
        }
        return found;
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static LedgerHost host(LocalLedger ledger, String agent) {
        return requireNonNull(ledger.agent(agent).ledger());
    }
}
