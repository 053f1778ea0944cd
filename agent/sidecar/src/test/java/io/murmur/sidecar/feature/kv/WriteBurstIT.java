package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A tree of real agents takes a burst of writes. It delivers all that it accepts, and applies back-pressure. */
@Timeout(120)
@Tag("slow")
class WriteBurstIT {
    private static final int AGENTS = 9;
    private static final int CLIENTS = 4;

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final AtomicInteger rejected = new AtomicInteger();
    private final AtomicInteger deaths = new AtomicInteger();

    @Test
    void thousandsOfWritesReachAllAgentsWithTheDefaults() throws Exception {
        burst(start("{}"), 3_000, "x".repeat(120));
    }

    @Test
    void aBurstBeyondTheBandwidthIsRejectedAsBusy() throws Exception {
        List<Sidecar> agents = start("{tree: {bandwidth: 256KiB}, api: {writeWait: 20ms}}");
        // a client that is cold or short of CPU needs more writes to build up a backlog
        for (int writes = 120; writes <= 480 && rejected.get() == 0; writes *= 2) {
            burst(agents, writes, "x".repeat(900));
        }
        assertTrue(rejected.get() > 0, "no write was rejected");
    }

    private List<Sidecar> start(String yaml) {
        Observer observer = new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof Event.MemberChanged changed
                        && changed.member().status() == Status.DEAD) {
                    deaths.incrementAndGet();
                }
            }
        };
        return swarm.startTree(AGENTS, _ -> yaml, _ -> observer);
    }

    private void burst(List<Sidecar> agents, int writes, String value) throws Exception {
        deaths.set(0);
        int before = entries(agents.getFirst());
        Requests api = Requests.to(agents.getLast());
        List<Callable<Integer>> puts = IntStream.range(before, before + writes)
                .<Callable<Integer>>mapToObj(key -> () -> put(api, key, value))
                .toList();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (Future<Integer> status : clients.invokeAll(puts)) {
                assertEquals(200, status.get());
            }
        }
        Eventually.until(() -> agents.stream().allMatch(agent -> entries(agent) >= before + writes));
        assertEquals(0, deaths.get(), "agents declared dead");
    }

    /** Writes a key, and retries for as long as the agent is busy. */
    private int put(Requests api, int key, String value) throws Exception {
        HttpResponse<String> response = api.put("/v1/entries/burst-" + key, value);
        while (response.statusCode() == 429) {
            assertEquals("urn:murmur:problem:busy", assertProblem(429, response).type());
            rejected.incrementAndGet();
            response = api.put("/v1/entries/burst-" + key, value);
        }
        return response.statusCode();
    }

    private static int entries(Sidecar agent) {
        return agent.node().view().state().size(Scope.SWARM);
    }
}
