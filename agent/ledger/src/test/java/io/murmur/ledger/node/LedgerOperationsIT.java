package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.failure;
import static io.murmur.ledger.node.LedgerCluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerPage;
import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.api.LedgerWatch;
import io.murmur.ledger.exchange.TradingFloor;
import io.murmur.ledger.state.KeyTree;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every operation, on three agents with three shards. */
@Timeout(120)
class LedgerOperationsIT {
    private static final Duration LONG = Duration.ofMinutes(1);

    @SuppressWarnings("NullAway.Init")
    private static LedgerCluster cluster;

    private final Ledger a = cluster.at("a");
    private final Ledger b = cluster.at("b");

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new LedgerCluster(folder, 3, "a", "b", "c");
        // No leader fails here, and a cold JVM on a busy machine cannot finish an election in the fixture's time.
        cluster.pacing =
                new LedgerSettings.Pacing(Duration.ofSeconds(1), Duration.ofSeconds(30), Duration.ofMinutes(5), 50);
        // The swarm is in the middle of a key rotation.
        cluster.secrets.put("a", List.of(text("new"), text("old")));
        cluster.secrets.put("b", List.of(text("old"), text("new")));
        cluster.secrets.put("c", List.of(text("old"), text("new")));
        cluster.start("a", "b", "c");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aWriteIsReadAtOnceAtAnotherAgent() {
        long version = a.put("k", text("1")).join();
        assertEquals(new LedgerValue("k", text("1"), version), b.get("k").join());
        assertTrue(b.cas("k", version, text("2")).join().committed());
        LedgerResult late = a.cas("k", version, text("3")).join();
        assertFalse(late.committed());
        assertEquals(text("2"), late.last().value());
        assertTrue(a.delete("k").join());
        assertFalse(b.get("k").join().exists());
    }

    @Test
    void pagesOfLargeValuesMissNoKey() {
        List<String> keys = IntStream.range(10, 30).mapToObj(i -> "page/" + i).toList();
        Bytes value = Bytes.of(new byte[LedgerLimits.VALUE_BYTES_MAX]);
        keys.stream().map(key -> a.put(key, value)).toList().forEach(CompletableFuture::join);
        List<String> listed = new ArrayList<>();
        for (boolean more = true; more; ) {
            LedgerPage page =
                    b.list("page/", listed.isEmpty() ? "" : listed.getLast(), 8).join();
            page.values().forEach(each -> listed.add(each.key()));
            more = page.more();
        }
        assertEquals(keys, listed);
    }

    @Test
    void aWatchResumesFromItsCursorAtAnotherAgent() {
        LedgerWatch watch = a.watch("w/", "").join();
        b.put("unwatched", text("0")).join();
        b.put("w/1", text("1")).join();
        LedgerWatch.Changed written = next(watch);
        assertEquals(text("1"), written.value().value());
        b.delete("w/1").join();
        assertEquals(
                new LedgerValue("w/1", Bytes.NONE, 0),
                next(b.watch("w/", written.cursor()).join()).value());
    }

    private static LedgerWatch.Changed next(LedgerWatch watch) {
        List<LedgerWatch.Changed> changes = watch.next().join();
        return changes.isEmpty() ? next(watch) : changes.getFirst();
    }

    @Test
    void aLockPassesOnWhenItsSessionEndsAndTheOldTokenIsFenced() {
        long first = a.openSession(LONG).join();
        long second = b.openSession(LONG).join();
        long old = a.acquire("lock", first, 1, text("a"), Duration.ZERO)
                .join()
                .token(first)
                .orElseThrow();
        assertTrue(b.acquire("lock", second, 1, text("b"), Duration.ofMillis(20))
                .join()
                .token(second)
                .isEmpty());
        CompletableFuture<LedgerLock> waiting = b.acquire("lock", second, 1, text("b"), LONG);
        cluster.await("b waits", () -> a.lock("lock").join().waiting() == 1);
        a.closeSession(first).join();
        long token = waiting.join().token(second).orElseThrow();
        assertTrue(token > old);
        LedgerStep write = new LedgerStep.Put("fenced", text("x"));
        assertEquals(
                1,
                a.transact(List.of(write, new LedgerStep.ExpectLock("lock", old)))
                        .join()
                        .refusedStep());
        assertFalse(a.get("fenced").join().exists());
        assertTrue(b.transact(List.of(write, new LedgerStep.ExpectLock("lock", token)))
                .join()
                .committed());
        assertEquals(LedgerException.Reason.NO_SESSION, failure(a.renewSession(first)));
    }

    @Test
    void aProofIsValidUnderTheRootThatTheLeaderPublishes() {
        a.put("proven", text("true")).join();
        LedgerProof proof = b.prove("proven").join();
        assertEquals(text("true"), proof.value().value());
        assertTrue(KeyTree.verifies(proof));
        cluster.await("the root is published", () -> cluster.events.contains(new LedgerEvent.Rooted(proof.root())));
    }

    @Test
    void aTraceReachesTheFollowers() {
        a.traced("00-trace").put("traced", text("x")).join();
        cluster.await(
                "a follower applies it",
                () -> cluster.seen(LedgerEvent.Applied.class).size() >= 2);
        assertEquals(
                List.of("00-trace"),
                cluster.seen(LedgerEvent.Applied.class).getFirst().traces());
    }

    @Test
    void theExchangeBalances() {
        TradingFloor floor = new TradingFloor(a::transact, 1);
        do {
            floor.trade(2000, Duration.ofMillis(400));
        } while (floor.audit().swaps() == 0);
        assertEquals(List.of(), floor.audit().faults());
        assertEquals(floor.orders(), floor.audit().orders());
    }

    @Test
    void invalidRequestsAreRejected() {
        Stream.<CompletableFuture<?>>of(
                        a.get(""),
                        a.get("\0lhidden"),
                        a.get("\ud800"),
                        a.get("k".repeat(1025)),
                        a.put("k", Bytes.of(new byte[LedgerLimits.VALUE_BYTES_MAX + 1])),
                        a.transact(List.of()),
                        a.transact(List.of(new LedgerStep.Call("unknown", "p", Bytes.NONE))),
                        a.list("", "", 0),
                        a.watch("", "nonsense"),
                        a.watch("", a.status().ledger() + ".0.0.99999999"),
                        a.openSession(Duration.ZERO))
                .forEach(request -> assertEquals(LedgerException.Reason.INVALID, failure(request)));
    }

    @Test
    void anAgentJoinsOnlyWithAKeyOfTheSwarm() throws IOException {
        // The first accepts the swarm's certificates, so the rejection comes from the swarm.
        cluster.secrets.put("wrong", List.of(text("another"), text("old"), text("new")));
        cluster.secrets.put("plain", List.of());
        cluster.start("wrong", "plain");
        for (String name : List.of("wrong", "plain")) {
            cluster.await(name + " is refused", () -> cluster.reports(name, "does not answer"));
            assertEquals("", cluster.status(name).ledger());
        }
        cluster.stop("wrong", "plain");
    }
}
