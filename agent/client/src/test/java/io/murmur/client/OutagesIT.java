package io.murmur.client;

import static io.murmur.protocol.testing.Eventually.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.lock.HeldLock;
import io.murmur.client.lock.Locks;
import io.murmur.protocol.testing.TcpRelay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Locks of a program whose agent is away, or whose own threads are busy. */
@Tag("slow")
@Timeout(120)
@ExtendWith(DevSwarm.Shared.class)
@ResourceLock(DevSwarm.SHARED)
class OutagesIT {
    private final DevSwarm swarm;
    private final String name = DevSwarm.uniqueName();

    OutagesIT(DevSwarm swarm) {
        this.swarm = swarm;
    }

    @Test
    void aLockIsRenewedAndItsLossReportedWhileAllCarriersAreOccupied() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.virtualThreadScheduler.maxPoolSize=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BusyApplication.class.getName(),
                        swarm.document().path("agents").path(0).path("api").asText(),
                        name)
                .redirectErrorStream(true)
                .start();
        try {
            assertEquals(
                    0,
                    process.waitFor(),
                    () -> process.inputReader().lines().toList().toString());
            assertEquals(
                    "its session was revoked or has expired",
                    process.inputReader().readLine());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aWaiterOutlastsAnOutageInWhichItsSessionExpires() throws Exception {
        Locks locks = swarm.client(1).locks();
        try (TcpRelay relay = swarm.relay(0)) {
            HeldLock first = locks.acquire(name);
            CompletableFuture<HeldLock> waiter = CompletableFuture.supplyAsync(
                    () -> MurmurClient.at(relay.address())
                            .locks()
                            .withTtl(Duration.ofSeconds(3))
                            .acquire(name),
                    Thread::startVirtualThread);
            until(() -> locks.get(name).waiting() == 1);
            relay.cutDuring(() -> {
                first.close();
                // If the waiter's session got the lock, it has to expire.
                locks.acquire(name).close();
                until(() -> locks.get(name).waiting() == 0);
            });
            try (HeldLock second = waiter.get()) {
                assertTrue(second.token() > first.token());
            }
        }
    }
}
