package io.murmur.sidecar.host.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first of two agents can send about ten writes a second. */
@Timeout(120)
class ThrottledIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @BeforeEach
    void start() {
        swarm.start("gossip: {interval: 200ms, newsInterval: 200ms, hotInterval: 200ms, newsMax: 2}\n"
                + "api: {writeWait: 1m}");
        swarm.start();
        swarm.awaitMembers();
        swarm.agents().forEach(agent -> CommandRun.soon(agent, "health"));
    }

    private CompletableFuture<Outcome> write(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        return swarm.node(0).write(bytes, 1, bytes.length, (agent, now) -> agent.put(now, bytes, bytes, Scope.SWARM));
    }

    private List<CompletableFuture<Outcome>> flood(String prefix, int writes) {
        return IntStream.range(0, writes).mapToObj(i -> write(prefix + i)).toList();
    }

    @Test
    void anApplicationDoesNotWaitForTheBacklogOfAnother() throws Exception {
        List<CompletableFuture<Outcome>> noise = flood("noise/", 900);
        assertEquals(
                200, Requests.to(swarm.agent(0)).put("/v1/entries/quiet/a", "1").statusCode());
        for (CompletableFuture<Outcome> write : flood("other/", 75)) {
            assertInstanceOf(Outcome.Written.class, write.get());
        }
        assertTrue(noise.stream().filter(CompletableFuture::isDone).count() < 450);
    }

    @Test
    void aSmallWriteOvertakesTheLargeOnesOfAnApplicationWithManyPrefixes() {
        List<CompletableFuture<Outcome>> noise = IntStream.range(0, 1_200)
                .mapToObj(i -> swarm.node(0)
                        .writes()
                        .put((i + "/key").getBytes(UTF_8), new byte[1_000], Scope.SWARM, Condition.NONE))
                .toList();
        noise.get(200).join();
        assertInstanceOf(Outcome.Written.class, write("quiet/a").join());
        assertTrue(noise.stream().filter(CompletableFuture::isDone).count() < 1_000);
    }

    @Test
    @Tag("thorough")
    void healthAndDoctorNameTheThrottledAgentUntilItsWritesNoLongerWait() {
        AtomicBoolean done = new AtomicBoolean();
        Thread.startVirtualThread(() -> {
            while (!done.get()) {
                flood("noise/", 20).getLast().join();
            }
        });
        try {
            TestSwarm.awaitTrouble(swarm.agent(0), Trouble.THROTTLED, "an application at " + TestSwarm.name(0));
            Eventually.read(
                    () -> swarm.at(1, "doctor").out(),
                    out -> out.contains("throttled: an application at " + TestSwarm.name(0)));
            assertTrue(swarm.node(0).troubles().ready());
        } finally {
            done.set(true);
        }
        Eventually.until(() -> !swarm.at(0, "health").out().contains("throttled"));
    }
}
