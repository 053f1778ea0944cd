package io.murmur.sidecar.feature.admin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.NodeSwarm;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Key rotation in a running swarm. */
@Timeout(120)
class KeyRotationIT {
    private static final int AGENTS = 5;
    /** The number of keys that each writer cycles through. */
    private static final int KEYS = 50;

    @TempDir
    private Path directory = Path.of("");

    private static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, "not in time: " + what);
            LockSupport.parkNanos(5_000_000);
        }
    }

    private static void awaitAll(RotatingSwarm swarm, int live) {
        await(
                "the agents have met",
                () -> swarm.agents().stream()
                        .filter(agent -> agent.node().running())
                        .allMatch(agent -> agent.node().view().roster().live() == live));
    }

    private static List<Integer> numbers(Sidecar agent) {
        return agent.operations().keys().ring().keyIds();
    }

    private static List<SwarmKeys.Holder> holders(KeyRotation keys) {
        return assertDoesNotThrow(() -> keys.swarm().group());
    }

    /** Waits until every agent reports these keys for every agent. */
    private static void awaitKeys(RotatingSwarm swarm, Integer... keys) {
        List<Integer> wanted = List.of(keys);
        await(
                "all have " + wanted,
                () -> swarm.agents().stream()
                        .flatMap(agent -> holders(agent.operations().keys()).stream())
                        .allMatch(holder -> holder.numbers().equals(wanted)));
    }

    /** Returns whether an agent has a writer's last value for each key. */
    private static boolean hasAllWrites(Node node, String writer, int written) {
        return IntStream.range(Math.max(0, written - KEYS), written)
                .allMatch(value -> ("" + value).equals(NodeSwarm.text(node, writer + value % KEYS)));
    }

    /** Writes at one agent until stopped, and returns the number of accepted writes. */
    private static Callable<Integer> writer(Node node, AtomicBoolean stop) {
        return () -> {
            int written = 0;
            while (!stop.get()) {
                Outcome outcome = NodeSwarm.put(node, node.self().name() + "/" + written % KEYS, "" + written);
                assertTrue(outcome instanceof Outcome.Written, outcome.toString());
                written++;
                LockSupport.parkNanos(2_000_000);
            }
            return written;
        };
    }

    @Test
    void rotationUnderLoadLosesNoWriteAndSuspectsNoAgent() throws Exception {
        try (RotatingSwarm swarm = new RotatingSwarm(directory);
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < AGENTS; i++) {
                swarm.start();
            }
            awaitAll(swarm, AGENTS);
            swarm.suspected().clear();
            AtomicBoolean stop = new AtomicBoolean();
            List<Future<Integer>> writing = new ArrayList<>();
            swarm.agents().forEach(agent -> writing.add(writers.submit(writer(agent.node(), stop))));
            int old = numbers(swarm.agents().getFirst()).getFirst();
            int next;
            try {
                next = rotate(swarm, old);
            } finally {
                stop.set(true);
            }
            for (int i = 0; i < AGENTS; i++) {
                int written = writing.get(i).get();
                assertTrue(written > AGENTS, "agent " + i + " wrote " + written);
                String writer = "agent-" + i + "/";
                await(
                        writer + " is complete everywhere",
                        () -> swarm.agents().stream().allMatch(agent -> hasAllWrites(agent.node(), writer, written)));
                assertEquals(1, new KeyFile(swarm.file(i)).read().size());
                assertEquals(
                        next, Keyring.keyId(new KeyFile(swarm.file(i)).read().getFirst()));
            }
            assertEquals(List.of(), List.copyOf(swarm.suspected()));
            swarm.agents()
                    .forEach(agent -> assertEquals(
                            List.of(), List.copyOf(agent.node().troubles().active())));
        }
    }

    private static int rotate(RotatingSwarm swarm, int old) throws OperationException {
        KeyRotation first = swarm.agents().getFirst().operations().keys();
        KeyRotation last = swarm.agents().getLast().operations().keys();
        int next = first.add();
        awaitKeys(swarm, old, next);
        assertEquals(
                Reason.CUT,
                assertThrows(OperationException.class, () -> last.remove(old)).reason(),
                "all agents encrypt with it");
        last.use(next);
        awaitKeys(swarm, next, old);
        first.remove(old);
        awaitKeys(swarm, next);
        return next;
    }

    @Test
    @Tag("slow")
    void anAgentWithOnlyTheOldKeyJoinsBeforeThatKeyIsRemoved() throws Exception {
        try (RotatingSwarm swarm = new RotatingSwarm(directory)) {
            swarm.start();
            swarm.start();
            awaitAll(swarm, 2);
            KeyRotation keys = swarm.agents().getFirst().operations().keys();
            int old = numbers(swarm.agents().getFirst()).getFirst();
            int next = keys.add();
            keys.use(next);
            Sidecar late = swarm.start();
            awaitAll(swarm, 3);
            await("it has the new key", () -> numbers(late).equals(List.of(next, old)));
            assertEquals(2, new KeyFile(swarm.file(2)).read().size());
        }
    }

    @Test
    @Tag("slow")
    void rejectsUsingAKeyThatAnAgentCouldNotSave() throws Exception {
        try (RotatingSwarm swarm = new RotatingSwarm(directory)) {
            swarm.start();
            Sidecar other = swarm.start();
            awaitAll(swarm, 2);
            Files.delete(swarm.file(1));
            KeyRotation keys = swarm.agents().getFirst().operations().keys();
            int next = keys.add();
            OperationException cut = assertThrows(OperationException.class, () -> keys.use(next));
            assertEquals(Reason.CUT, cut.reason());
            assertTrue(String.valueOf(cut.getMessage()).contains("agent-1"), cut.getMessage());
            assertTrue(other.node().troubles().reason(Trouble.KEYRING).contains("cannot save"));
            Files.copy(swarm.file(0), swarm.file(1));
            var _ = other.operations().reload().run(); // the agent's own retry may have applied the file already
            await(
                    "it has published the new key",
                    () -> holders(keys).getLast().numbers().contains(next));
            keys.use(next);
            assertEquals(next, numbers(other).getFirst());
            assertEquals("", other.node().troubles().reason(Trouble.KEYRING));
        }
    }

    @Test
    void distributesAKeyThatWasAddedByHand() throws Exception {
        try (RotatingSwarm swarm = new RotatingSwarm(directory)) {
            Sidecar first = swarm.start();
            Sidecar other = swarm.start();
            awaitAll(swarm, 2);
            String own = Keyring.generate(new SecureRandom());
            Files.writeString(swarm.file(0), Files.readString(swarm.file(0)) + "# by hand\n" + own + "\n");
            first.operations().reload().run();
            first.operations().keys().share(Keyring.keyId(own));
            assertTrue(numbers(other).contains(Keyring.keyId(own)));
            assertTrue(Files.readString(swarm.file(0)).contains("# by hand\n" + own));
        }
    }
}
