package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.common.Value;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.team.Tunnel;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TeamSwarm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A worker in a team's job. */
@Timeout(180)
class JobWorkerIT {
    private static MurmurClient client(Tunnel job) {
        return MurmurClient.at("127.0.0.1:" + job.address().getPort());
    }

    private static <T> Future<T> inBackground(Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        Thread.startVirtualThread(future);
        return future;
    }

    @Test
    void itTakesCallsAtItsNextGatewayWhileItFinishesOneAtAStoppingOne(@TempDir Path folder) throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch finish = new CountDownLatch(1);
        try (TeamSwarm swarm = new TeamSwarm(folder, true, Map.of())) {
            String token = swarm.invite("a");
            Sidecar leaving = swarm.servers.agent("ben");
            Tunnel job = swarm.jobAt(leaving, token, "worker");
            SwarmCalls caller = client(swarm.job(token, "caller")).calls().withTimeout(Duration.ofMinutes(1));
            CallWorker worker = client(job).calls().serve("work", Map.of(), 2, call -> {
                if (call.body().text().equals("long")) {
                    started.countDown();
                    finish.await();
                }
                return call.body();
            });
            var running = inBackground(() -> caller.waiting().call("work", "long"));
            started.await();
            var before = Objects.requireNonNull(job.gateway());

            var left = inBackground(leaving::leave);

            Eventually.until(() -> job.gateway() != null && !before.equals(job.gateway()));

            assertEquals(
                    Value.of("short"), caller.waiting().call("work", "short").body());
            var closed = inBackground(() -> {
                worker.close();
                return finish.getCount() == 0;
            });
            Eventually.until(
                    () -> client(job).services().find("work").instances().isEmpty());
            assertFalse(running.isDone());
            finish.countDown();
            assertEquals(Value.of("long"), running.get().body());
            assertTrue(closed.get() && left.get());
        }
    }
}
