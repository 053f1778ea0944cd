package io.murmur.embedded;

import static io.murmur.protocol.testing.Eventually.until;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A program's thread: its order, the application's access to it, and programs that throw or block. */
@Timeout(300)
class ProgramIT {
    private final Agents agents = new Agents();

    @AfterEach
    void stop() {
        agents.close();
    }

    private static final class Thrower implements Program {
        @Override
        public void onTimer(Context agent, String name) {
            agent.put("", "no key");
        }
    }

    private static final class Blocker implements Program {
        final CountDownLatch entered = new CountDownLatch(1);
        final CountDownLatch release = new CountDownLatch(1);
        final List<String> values = new ArrayList<>();
        volatile boolean interrupted;

        @Override
        public void onStart(Context agent) {
            agent.watch("level");
            entered.countDown();
            try {
                release.await();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }

        @Override
        public void onEntry(Context agent, Change change) {
            values.add(String.valueOf(change.value()));
        }
    }

    private static String trouble(EmbeddedAgent agent) throws Exception {
        return Eventually.read(
                () -> agent.health().troubles().getOrDefault("program", ""), reason -> !reason.isEmpty());
    }

    @Test
    void aProgramThatThrowsIsNamedInHealthAndMetrics() throws Exception {
        InetSocketAddress metrics = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
        EmbeddedAgent agent = agents.start(agents.builder("ada")
                .set("telemetry.prometheus", "127.0.0.1:" + metrics.getPort())
                .set("api.enabled", "true")
                .set("api.bind", "127.0.0.1:0")
                .program(new Thrower()));
        until(() -> agent.health().ready());
        agent.run(context -> context.after("fail", Duration.ZERO));

        String reason = trouble(agent);
        assertTrue(
                reason.matches("the program .*Thrower in agent ada has stopped: onTimer threw "
                        + ".*IllegalArgumentException: a key must not be empty.*, at ProgramIT.java:\\d+"),
                reason);
        assertFalse(agent.health().ready());
        HttpResponse<String> health = agents.request(requireNonNull(agent.api()), "GET", "/v1/health", "");
        assertEquals(503, health.statusCode());
        assertTrue(health.body().contains("Thrower"), health.body());
        Eventually.read(
                () -> agents.request(metrics, "GET", "/metrics", "").body(),
                body -> body.lines().anyMatch(line -> line.matches("murmur_agent_troubles.*\"program\".* 1(\\.0)?")));
        assertEquals(
                reason,
                assertThrows(IllegalStateException.class, () -> agent.call(Context::id))
                        .getMessage());
    }

    @Test
    @Tag("slow")
    void aBlockedProgramLeavesItsAgentWorkingAndThenGetsTheLatestValue() throws Exception {
        Blocker program = new Blocker();
        EmbeddedAgent blocked = agents.start(agents.builder("ada")
                .set("api.enabled", "true")
                .set("api.bind", "127.0.0.1:0")
                .program(program));
        program.entered.await();
        EmbeddedAgent other = agents.start(agents.builder("ben"));
        until(() -> other.health().ready() && other.health().members() == 2);
        for (String level : List.of("first", "second", "third")) {
            until(() -> other.call(context -> context.put("level", level)));
            until(() -> agents.request(requireNonNull(blocked.api()), "GET", "/v1/entries/level", "")
                    .body()
                    .contains(level));
        }
        String reason = trouble(blocked);
        assertTrue(
                reason.matches("the program .*Blocker in agent ada is blocked: onStart .*ProgramIT.java:\\d+"), reason);
        assertFalse(blocked.health().ready());

        program.release.countDown();
        assertEquals(
                List.of("third"),
                Eventually.read(() -> blocked.call(_ -> List.copyOf(program.values)), seen -> !seen.isEmpty()));
        until(() -> blocked.health().ready());
    }

    @Test
    void closingInterruptsABlockedCallbackAndReleasesWaitingCallers() throws Exception {
        Blocker program = new Blocker();
        EmbeddedAgent agent = agents.start(agents.builder("ada").program(program));
        program.entered.await();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<IllegalStateException> caller =
                    threads.submit(() -> assertThrows(IllegalStateException.class, () -> agent.call(Context::id)));
            agent.close();
            assertEquals("the agent is closed", caller.get().getMessage());
        }
        until(() -> program.interrupted);
    }

    @Test
    void actionsOfManyThreadsNeverOverlap() throws Exception {
        EmbeddedAgent agent = agents.start(agents.builder("ada"));
        long[] unguarded = {0};
        Callable<Long> increment = () -> agent.call(context -> {
            long before = unguarded[0];
            context.count("calls", 1);
            unguarded[0] = before + 1;
            return before;
        });
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            var _ = threads.invokeAll(Collections.nCopies(400, increment));
        }
        assertEquals(400, increment.call());
        assertEquals(Map.of("calls", new Figure(401, 401, 1, 1)), agent.figures());
    }

    @Test
    void anActionThatThrowsOrLeaksItsContextDoesNotStopTheProgram() throws Exception {
        EmbeddedAgent agent = agents.start(agents.builder("ada"));
        assertThrows(IllegalArgumentException.class, () -> agent.call(context -> context.put("", "no key")));
        Context leaked = agent.call(context -> context);
        assertThrows(IllegalStateException.class, leaked::members);
        assertEquals("ada", agent.call(Context::name));
    }

    @Test
    void aTimerThatAnEarlierCallbackCancelsDoesNotFire() throws Exception {
        List<String> fired = new ArrayList<>();
        CompletableFuture<List<String>> result = new CompletableFuture<>();
        agents.start(agents.builder("ada").program(new Program() {
            @Override
            public void onStart(Context agent) {
                agent.after("first", Duration.ZERO);
                agent.after("second", Duration.ZERO);
                Duration due = agent.uptime().plusMillis(2);
                while (agent.uptime().compareTo(due) < 0) {
                    Thread.onSpinWait(); // both are then due in one step
                }
            }

            @Override
            public void onTimer(Context agent, String name) {
                fired.add(name);
                switch (name) {
                    case "first" -> {
                        agent.cancel("second");
                        agent.after("last", Duration.ofMillis(10));
                    }
                    default -> result.complete(List.copyOf(fired));
                }
            }
        }));
        assertEquals(List.of("first", "last"), result.get());
    }

    @Test
    void whileTheAgentLacksEntriesAnActionCannotReadAndACallbackWaits() throws Exception {
        EmbeddedAgent large = agents.start(agents.builder("large"));
        CountDownLatch entered = new CountDownLatch(1);
        CompletableFuture<String> read = new CompletableFuture<>();
        EmbeddedAgent small = agents.start(agents.builder("small")
                .set("limits.state", "64KiB")
                .program(new Program() {
                    @Override
                    public void onTimer(Context agent, String name) {
                        entered.countDown();
                        read.complete(String.valueOf(agent.get("level")));
                    }
                }));
        Eventually.until(() -> small.health().ready());
        List<String> keys = IntStream.range(0, 20).mapToObj(i -> "fill/" + i).toList();
        for (String key : keys) {
            Eventually.until(() -> large.call(agent -> agent.put(key, "x".repeat(10_000))));
        }
        Eventually.until(() -> small.health().troubles().containsKey("incomplete"));
        assertFalse(small.health().ready());
        assertThrows(IllegalStateException.class, () -> small.call(agent -> agent.get("level")));

        small.run(agent -> agent.after("read", Duration.ofMillis(1)));
        entered.await();
        assertThrows(IllegalStateException.class, () -> small.call(Context::name));
        large.run(agent -> {
            agent.put("level", "new");
            keys.forEach(agent::delete);
        });

        assertEquals("new", read.get());
        Eventually.until(() -> small.health().ready());
    }
}
