package io.murmur.sidecar.feature.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.feature.admin.SwarmKeys.Tally;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Key rotation in a tree of two groups. */
@Timeout(120)
@Tag("slow")
class TreeKeysIT {
    private static final int AGENTS = 6;

    @AutoClose
    private final TestSwarm swarm;

    private final KeyRotation keys;
    /** The agents of other groups than that of {@link #keys}. */
    private final List<Sidecar> others;

    TreeKeysIT(@TempDir Path directory) throws Exception {
        // A silent group must not count as lost before a gather, which takes 3 s, has missed it.
        swarm = new TestSwarm(TestSwarm.TREE, "{api: {writeWait: 30s}, tree: {report: 300ms, vanished: 8s}}")
                .withKeyFiles(directory);
        for (int i = 0; i < AGENTS; i++) {
            swarm.start();
        }
        keys = swarm.agents().getFirst().operations().keys();
        Eventually.until(this::hasSplit);
        long group = group(swarm.agents().getFirst());
        others = swarm.agents().stream().filter(agent -> group(agent) != group).toList();
    }

    private static long group(Sidecar agent) {
        return agent.node().gathers().group().join().group();
    }

    private Tally tally() throws OperationException {
        return keys.swarm().tally(GatherRequest.SWARM);
    }

    private boolean covers(int agents) throws OperationException {
        var coverage = tally().coverage();
        return !coverage.partial() && coverage.agents() == agents;
    }

    /** A gather can cover a group that is about to split, or whose members have not all moved yet. */
    private boolean hasSplit() throws OperationException {
        Map<Long, Long> sizes =
                swarm.agents().stream().collect(Collectors.groupingBy(TreeKeysIT::group, Collectors.counting()));
        return sizes.size() > 1 && sizes.values().stream().allMatch(size -> size <= 4) && covers(AGENTS);
    }

    private void rotate() throws OperationException {
        int old = keys.ring().keyIds().getFirst();
        long start = System.nanoTime();
        int next = keys.add();
        assertWaited(start, old, next);
        assertWaited(accept(() -> keys.use(next)), next, old);
        assertWaited(accept(() -> keys.remove(old)), next);
    }

    /** Asserts that a step returned only once all agents had these keys, or at its timeout. Then waits for them. */
    private void assertWaited(long startNanos, Integer... numbers) throws OperationException {
        List<Integer> wanted = List.of(numbers);
        BooleanSupplier applied = () -> swarm.agents().stream()
                .filter(agent -> agent.node().running())
                .allMatch(agent -> agent.operations().keys().ring().keyIds().equals(wanted));
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        assertTrue(applied.getAsBoolean() || tookMillis >= SwarmKeys.STEP_TIMEOUT_MILLIS, "the step did not wait");
        Eventually.until(() -> {
            Tally tally = tally();
            return applied.getAsBoolean()
                    && !tally.coverage().partial()
                    && tally.sets().stream()
                            .allMatch(set -> set.example().numbers().equals(wanted));
        });
    }

    /** A step of a rotation. */
    private interface Step {
        void run() throws OperationException;
    }

    /** Repeats a step while a partial gather blocks it. Returns when the accepted attempt started. */
    private static long accept(Step step) throws OperationException {
        long[] startNanos = {0};
        Eventually.until(() -> {
            startNanos[0] = System.nanoTime();
            try {
                step.run();
                return true;
            } catch (OperationException e) {
                assertEquals(Reason.BUSY, e.reason(), e.getMessage());
                return false;
            }
        });
        return startNanos[0];
    }

    /** Returns the page of the agents' keys, once both of its gathers have covered all agents. */
    private JsonNode page(String after) throws Exception {
        Requests api = Requests.to(swarm.agents().getFirst());
        return Eventually.read(
                () -> new ObjectMapper()
                        .readTree(api.get("/v1/keys?limit=2" + after).body()),
                page -> page.path("total").asInt() == AGENTS
                        && page.at("/sets/0/agents").asInt() == AGENTS);
    }

    @Test
    void eachStepWaitsForAllGroupsAndADepartedAgentBlocksNone() throws Exception {
        rotate();
        List<String> listed = new ArrayList<>();
        for (String after = ""; !after.equals("&after="); ) {
            JsonNode page = page(after);
            page.path("agents").forEach(agent -> listed.add(agent.path("name").asText()));
            after = "&after=" + page.path("next").asText();
        }
        assertEquals(
                swarm.agents().stream().map(agent -> agent.node().self().name()).toList(),
                listed.stream().sorted().toList());

        others.getLast().leave();
        Eventually.until(() -> covers(AGENTS - 1));

        rotate();
    }

    @Test
    void refusesAStepThatWouldCutOffAnAgentOfAnotherGroupOrThatItCannotCheck() throws Exception {
        Sidecar lagging = others.getLast();
        Files.delete(swarm.keyFile(lagging.node().self().name()));
        int next = keys.add();

        Eventually.until(() -> {
            OperationException refused = assertThrows(OperationException.class, () -> keys.use(next));
            String only = "cut off: " + lagging.node().self().name() + ".";
            return refused.reason() == Reason.CUT
                    && String.valueOf(refused.getMessage()).contains(only);
        });
        Eventually.until(
                () -> !lagging.node().troubles().reason(Trouble.KEYRING).isEmpty());

        others.forEach(agent -> agent.node().kill());

        OperationException unknown = assertThrows(OperationException.class, () -> keys.use(next));
        assertEquals(Reason.BUSY, unknown.reason());
        assertTrue(String.valueOf(unknown.getMessage()).contains("partial"), unknown.getMessage());

        Eventually.until(() -> isAccepted(next));
        int old = keys.ring().keyIds().getLast();
        OperationException lost = assertThrows(OperationException.class, () -> keys.remove(old));
        assertEquals(Reason.BUSY, lost.reason(), "without the old key, a lost group could never return");
    }

    private boolean isAccepted(int key) {
        try {
            keys.use(key);
            return true;
        } catch (OperationException e) {
            return false;
        }
    }
}
