package io.murmur.sidecar.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.admin.OperationException.Reason;
import io.murmur.sidecar.admin.SwarmKeys.Tally;
import io.murmur.sidecar.gather.GatherRequest;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Key rotation in a tree of two groups. */
@Timeout(120)
class TreeKeysIT {
    private static final int AGENTS = 6;

    private final RotatingSwarm swarm;
    private final KeyRotation keys;
    /** The agents of other groups than that of {@link #keys}. */
    private final List<Sidecar> others;

    TreeKeysIT(@TempDir Path directory) throws Exception {
        swarm = new RotatingSwarm(
                directory, "swarm: {topology: hierarchical}\ntree: {groupMax: 4, groupMin: 2, report: 300ms}");
        for (int i = 0; i < AGENTS; i++) {
            swarm.start();
        }
        keys = swarm.agents().getFirst().operations().keys();
        Eventually.until(() -> covers(AGENTS) && tally().coverage().groups() > 1);
        long group = group(swarm.agents().getFirst());
        others = swarm.agents().stream().filter(agent -> group(agent) != group).toList();
    }

    @AfterEach
    void stop() {
        swarm.close();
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

    private void rotate() throws OperationException {
        int old = keys.ring().keyIds().getFirst();
        int next = keys.add();
        keys.use(next);
        keys.remove(old);
        swarm.agents().stream()
                .filter(agent -> agent.node().running())
                .forEach(agent -> assertEquals(
                        List.of(next), agent.operations().keys().ring().keyIds()));
    }

    @Test
    void eachStepWaitsForAllGroupsAndADepartedAgentBlocksNone() throws Exception {
        rotate();
        List<String> listed = new ArrayList<>();
        Requests api = Requests.to(swarm.agents().getFirst());
        for (String after = ""; !after.equals("&after="); ) {
            JsonNode page = new ObjectMapper()
                    .readTree(api.get("/v1/keys?limit=2" + after).body());
            page.path("agents").forEach(agent -> listed.add(agent.path("name").asText()));
            assertEquals(AGENTS, page.path("total").asInt());
            assertEquals(AGENTS, page.path("sets").path(0).path("agents").asInt());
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
        Files.delete(swarm.file(swarm.agents().indexOf(lagging)));
        int next = keys.add();

        OperationException cut = assertThrows(OperationException.class, () -> keys.use(next));
        assertEquals(Reason.CUT, cut.reason());
        assertTrue(
                String.valueOf(cut.getMessage()).contains(lagging.node().self().name()), cut.getMessage());
        assertFalse(lagging.node().troubles().reason(Trouble.KEYRING).isEmpty());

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
