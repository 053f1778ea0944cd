package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.telemetry.vocabulary.Build;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands that involve several agents: choose, query and event. */
@NullMarked
@Timeout(60)
class SwarmCommandsIT {
    private static final TestSwarm SWARM = new TestSwarm();

    /** The standard error of the last command. */
    private String err = "";

    @BeforeAll
    static void start() {
        SWARM.start("agent: {name: ada, zone: eu/1, tags: {role: web}, load: true}");
        SWARM.start("agent: {name: ben, zone: eu/2, tags: {role: db}, load: true}");
        SWARM.start("agent: {name: cleo, zone: us/1, tags: {role: web}, load: true}");
        SWARM.awaitMembers();

        Eventually.until(() -> SWARM.agents().stream()
                .allMatch(one -> SWARM.agents().stream()
                        .allMatch(other ->
                                one.services().condition(other.node().self().id()) != null)));
        for (Sidecar agent : SWARM.agents()) { // tags spread as entries of their own
            Eventually.until(() -> CommandRun.at(agent, "choose", "2", "--where", "role=web")
                                    .code()
                            == 0
                    && CommandRun.at(agent, "choose", "--where", "role=db").code() == 0);
        }
    }

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    private String run(int code, int agent, String... command) {
        CommandRun run = CommandRun.at(SWARM.agents().get(agent), command);
        err = run.err();
        return run.expect(code);
    }

    @Test
    void allAgentsChooseTheSameAndExplainTheScores() {
        String[] choose = {"choose", "2", "--by", "load:3,latency", "--spread", "zone"};
        // A load update may still be spreading.
        Eventually.until(() ->
                run(0, 0, choose).equals(run(0, 1, choose)) && run(0, 1, choose).equals(run(0, 2, choose)));
        String chosen = run(0, 0, choose);
        List<String> lines = chosen.lines().toList();
        assertTrue(chosen.contains(" eu/") && chosen.contains(" us/"), chosen);
        Matcher why = Pattern.compile("(\\S+) +load (\\S+), latency (\\S+)").matcher(chosen);
        assertTrue(why.find(), chosen);
        double weighted = (3 * Double.parseDouble(why.group(2)) + Double.parseDouble(why.group(3))) / 4;
        assertEquals(weighted, Double.parseDouble(why.group(1)), 0.011, chosen);
        assertEquals("2 of 3 agents", lines.get(3));
        assertTrue(run(1, 0, "choose", "2", "--where", "role=db").contains("\nben "));
        assertTrue(run(0, 0, "choose", "--zone", "us").contains("\ncleo "));
        run(1, 0, "choose", "--by", "beauty");
        assertTrue(err.contains("a criterion is load, latency or NAME"), err);
        run(1, 0, "choose", "0");
        assertTrue(err.contains("count must be a number from 1 to 100"), err);
    }

    @Test
    void onlySelectedAgentsRespondToAQuery() {
        String all = run(0, 1, "query", "version", "--within", "20s");
        assertEquals("ada: %1$s\nben: %1$s\ncleo: %1$s\n3 of 3 agents responded\n".formatted(Build.VERSION), all);
        assertTrue(run(0, 1, "query", "load", "--within", "20s", "--where", "role=web", "--where", "role!=db")
                .endsWith("\n2 of 2 agents responded\n"));
        assertEquals("0 of 1 agents responded\n", run(1, 1, "query", "mood", "--within", "20ms", "--zone", "us"));
        run(2, 1, "query", "mood", "--within", "soon");
    }

    @Test
    void eventSendsAndRejectsInvalidArguments() {
        assertTrue(run(0, 0, "event", "deploy", "v1.2", "--where", "role=web").startsWith("deploy sent, version "));
        run(2, 0, "event");
        run(2, 0, "event", "deploy", "--count", "3");
        run(2, 0, "event", "--watch", "deploy", "v1.2");
        run(1, 0, "event", "deploy", "--where", "web");
        assertTrue(err.contains("role=worker"), err);
    }
}
