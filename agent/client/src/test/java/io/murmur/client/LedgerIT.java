package io.murmur.client;

import static io.murmur.client.DevSwarm.first;
import static io.murmur.protocol.testing.Eventually.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.common.Change;
import io.murmur.client.common.Value;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Request;
import io.murmur.client.ledger.Ledger;
import io.murmur.client.ledger.LedgerKey;
import io.murmur.client.ledger.Transaction;
import io.murmur.client.lock.HeldLock;
import io.murmur.client.lock.LockState;
import io.murmur.client.lock.Locks;
import io.murmur.protocol.testing.TcpRelay;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The ledger's keys, transactions and locks, at real agents. */
@Timeout(180)
@ExtendWith(DevSwarm.Shared.class)
@ResourceLock(DevSwarm.SHARED)
class LedgerIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final String name = DevSwarm.uniqueName();
    private final DevSwarm swarm;
    private final Ledger ledger;
    private final Locks locks;

    LedgerIT(DevSwarm swarm) {
        this.swarm = swarm;
        ledger = swarm.client(0).ledger();
        locks = swarm.client(1).locks().withTtl(MINUTE);
    }

    @Test
    void aWriteIsReadAtOtherAgentsAndHonoursItsCondition() {
        String key = name + "/../ä ?";
        long version = ledger.putIfVersion(key, 0, new byte[] {-1});
        assertEquals(
                Optional.of(new LedgerKey(key, version, Value.of(new byte[] {-1}))),
                swarm.client(3).ledger().get(key));
        assertThrows(VersionConflictException.class, () -> ledger.putIfVersion(key, 0, "x"));
        assertTrue(ledger.putIfVersion(key, version, "x") > version);
        assertTrue(ledger.delete(key));
        assertFalse(ledger.delete(key));
        assertEquals(Optional.empty(), ledger.get(key));
        assertThrows(IllegalArgumentException.class, () -> ledger.get(""));
    }

    @Test
    void aTransactionAppliesAllItsStepsOrNone() {
        Transaction pay =
                ledger.transaction().add(name + "/sum", 30).expectAbsent(name).put(name, "paid");
        assertEquals("30", pay.commit().getFirst().text());
        assertEquals(
                1, assertThrows(TransactionRefusedException.class, pay::commit).step());
        assertEquals(
                "30",
                ledger.transaction()
                        .expectValue(name, "paid")
                        .get(name + "/sum")
                        .commit()
                        .getLast()
                        .text());
    }

    @Test
    void aWriteWhoseResponseIsLostIsNotRepeated() throws IOException {
        try (TcpRelay relay = swarm.relay(0)) {
            relay.loseNextResponse();
            OutcomeUnknownException unknown = assertThrows(
                    OutcomeUnknownException.class,
                    () -> MurmurClient.at(relay.address()).ledger().add(name, 1));
            assertFalse(unknown.isTemporary());
            relay.loseNextResponse();
            assertEquals(
                    "1",
                    MurmurClient.at(relay.address())
                            .ledger()
                            .get(name)
                            .orElseThrow()
                            .text());
            relay.loseNextResponse();
            assertTrue(assertThrows(
                            AgentUnreachableException.class,
                            () -> MurmurClient.at(relay.address()).entries().put(name, "x"))
                    .mayHaveBeenApplied());
        }
    }

    @Test
    void aWatchStartsWithAllPagesAndResumesWithoutAGap() throws IOException {
        List<String> keys =
                IntStream.range(100, 400).mapToObj(i -> name + "/&" + i).toList();
        for (int from = 0; from < keys.size(); from += 50) {
            Transaction puts = ledger.transaction();
            keys.subList(from, from + 50).forEach(key -> puts.put(key, "old"));
            puts.commit();
        }
        List<LedgerKey> listed = ledger.list(name).toList();
        assertEquals(keys, listed.stream().map(LedgerKey::key).toList());
        try (TcpRelay relay = swarm.relay(2);
                Watch<Change<LedgerKey>> watch =
                        MurmurClient.at(relay.address()).ledger().watch(name)) {
            Iterator<Change<LedgerKey>> changes = watch.iterator();
            assertEquals(new Change.Snapshot<>(listed), changes.next());
            long version = ledger.put(name, "new");
            assertEquals(new Change.Put<>(new LedgerKey(name, version, Value.of("new"))), changes.next());
            relay.cutDuring(() -> ledger.delete(name));
            assertEquals(new Change.Delete<LedgerKey>(name), changes.next());
        }
    }

    @Test
    @Tag("slow")
    void aLockExcludesOthersBeyondItsTtlUntilItIsClosed() {
        HeldLock lock = locks.withTtl(Duration.ofSeconds(12)).withValue("me").acquire(name);
        try (lock) {
            assertEquals(Optional.empty(), locks.tryAcquire(name, Duration.ofSeconds(13)));
            assertEquals("me", locks.get(name).holders().getFirst().value());
            ledger.transaction().expectLock(lock).put(name, "fenced").commit();
        }
        assertFalse(lock.isHeld());
        try (HeldLock next = locks.tryAcquire(name, Duration.ZERO).orElseThrow()) {
            assertTrue(next.token() > lock.token());
            assertThrows(
                    LockLostException.class,
                    ledger.transaction().expectLock(lock).put(name, "stale")::commit);
        }
        assertEquals("fenced", ledger.get(name).orElseThrow().text());
    }

    @Test
    void aSemaphoreAdmitsAsManyHoldersAsItHasPermits() {
        Locks two = locks.withPermits(2);
        try (HeldLock _ = two.acquire(name);
                HeldLock _ = two.acquire(name)) {
            assertEquals(Optional.empty(), two.tryAcquire(name, Duration.ZERO));
        }
    }

    @Test
    @Tag("slow")
    void aHolderThatIsCutOffNoticesItsLossWithoutAResponse() throws IOException {
        try (TcpRelay relay = swarm.relay(0)) {
            HeldLock lock = MurmurClient.at(relay.address())
                    .withRetries(0)
                    .locks()
                    .withTtl(Duration.ofSeconds(8))
                    .acquire(name);
            CompletableFuture<String> reason = new CompletableFuture<>();
            lock.onLoss(reason::complete);
            relay.setSilent(true);
            try (HeldLock _ = locks.acquire(name)) {
                assertFalse(lock.isHeld());
                assertTrue(reason.join().contains("not renewed in time"), reason.join());
            }
            relay.cut();
            relay.setSilent(false);
            assertThrows(LockLostException.class, lock::check);
            assertThrows(LockLostException.class, lock::close);
            lock.close();
        }
    }

    @Test
    void aRevokedHolderIsNotifiedAndKeepsOthersOutUntilItCloses() {
        HeldLock lock = locks.withTtl(Duration.ofHours(1)).acquire(name);
        CompletableFuture<String> reason = new CompletableFuture<>();
        lock.onLoss(reason::complete);
        swarm.send(Request.delete("sessions", lock.session()));
        assertTrue(reason.join().contains("revoked"), reason.join());
        assertEquals(Optional.empty(), locks.tryAcquire(name, Duration.ZERO));
        assertThrows(LockLostException.class, lock::close);
        locks.acquire(name).close();
    }

    @Test
    void anInterruptedWaiterLeavesTheQueue() throws InterruptedException {
        AtomicReference<String> failure = new AtomicReference<>();
        try (HeldLock _ = locks.acquire(name)) {
            Thread waiter = Thread.startVirtualThread(() -> failure.set(assertThrows(
                            MurmurException.class,
                            () -> locks.withTtl(Duration.ofHours(1)).acquire(name))
                    .kind()));
            until(() -> locks.get(name).waiting() == 1);
            waiter.interrupt();
            waiter.join();
        }
        assertEquals("interrupted", failure.get());
        assertEquals(List.of(), locks.get(name).holders());
    }

    @Test
    void watchesOfLocksShowAReleaseDuringAReconnect() throws IOException {
        HeldLock lock = locks.acquire(name);
        List<LockState> held = locks.list(name).toList();
        assertEquals(lock.token(), held.getFirst().holders().getFirst().token());
        try (TcpRelay relay = swarm.relay(0);
                Watch<LockState> one = MurmurClient.at(relay.address()).locks().watch(name);
                Watch<Change<LockState>> all =
                        MurmurClient.at(relay.address()).locks().watchAll(name)) {
            assertEquals(held.getFirst(), one.iterator().next());
            assertEquals(new Change.Snapshot<>(held), all.iterator().next());
            relay.cutDuring(lock::close);
            assertEquals(List.of(), one.iterator().next().holders());
            assertEquals(
                    new Change.Snapshot<LockState>(List.of()), all.iterator().next());
            try (HeldLock _ = locks.acquire(name)) {
                first(all, change -> change instanceof Change.Put);
            }
            first(all, new Change.Delete<LockState>(name)::equals);
        }
    }
}
