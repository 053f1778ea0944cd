package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Campaign;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills all seven voters at a random point of a decision, and restarts them. A result that any of them reported must
 * persist at all of them, and an open question must be decided later.
 */
@Tag("campaign")
class KilledVotersIT {
    private static final int VOTERS = 7;
    private static final int KILLS = Campaign.runs(200);
    private static final int KILLED_WITHIN_MILLIS = 600;
    private static final List<String> CHOICES = List.of("accept", "reject");

    private final String key = Keyring.generate(new SecureRandom());
    private final List<Integer> ports = Ports.free(2 * VOTERS);
    private final Random random = new Random();

    /** The choices that any agent has reported as decided, by question id. */
    private final Map<String, String> decided = new TreeMap<>();

    /** The choice that all voters make, by question id. */
    private final Map<String, String> asked = new TreeMap<>();

    @TempDir
    private Path folder = Path.of("");

    private String api(int voter) {
        return "127.0.0.1:" + ports.get(2 * voter + 1);
    }

    private List<Program> start() throws Exception {
        List<Program> agents = new ArrayList<>();
        for (int voter = 0; voter < VOTERS; voter++) {
            Map<String, String> environment = new HashMap<>();
            ProcessSwarm.set(environment, "agent.name", "agent-" + voter);
            ProcessSwarm.set(environment, "agent.bind", "127.0.0.1:" + ports.get(2 * voter));
            ProcessSwarm.set(environment, "agent.join", "127.0.0.1:" + ports.get(voter == 0 ? 2 : 0));
            ProcessSwarm.set(environment, "api.bind", api(voter));
            ProcessSwarm.set(environment, "security.keys", key);
            ProcessSwarm.set(
                    environment,
                    "security.authority",
                    folder.resolve("authority.pub").toString());
            ProcessSwarm.set(environment, "store.dataDir", store(voter).toString());
            agents.add(Program.start("agent-" + voter, folder, ProcessSwarm.command(), environment));
        }
        for (int voter = 0; voter < VOTERS; voter++) {
            URI health = URI.create("http://" + api(voter) + "/v1/health");
            agents.get(voter).awaitOk(health);
            agents.get(voter)
                    .await(
                            "every agent sees all members",
                            () -> PlainHttp.json(health).path("members").asInt() == VOTERS);
        }
        return agents;
    }

    private Path store(int voter) {
        return folder.resolve("store-" + voter);
    }

    private void found() {
        String secret = "--key=" + folder.resolve("authority.key");
        String epoch = folder.resolve("founding.epoch").toString();
        List<String> issue = new ArrayList<>(List.of("ca", "issue", "--voter", secret));
        List<String> found = new ArrayList<>(List.of("ca", "found", "--out=" + epoch, secret));
        for (int voter = 0; voter < VOTERS; voter++) {
            issue.add(store(voter).resolve("agent-" + voter + ".request").toString());
            found.add(store(voter).resolve("agent-" + voter + ".passport").toString());
        }
        CommandRun.succeed(issue.toArray(String[]::new));
        CommandRun.succeed(found.toArray(String[]::new));
        CommandRun.succeed("found", epoch, "--api=" + api(0));
    }

    /** Submits a voter's answer. This may fail, because the voter is killed or has not received the question. */
    private void vote(int voter, String id) {
        var _ = CommandRun.of("vote", id, asked.getOrDefault(id, ""), "--api=" + api(voter));
    }

    /** Records the result that an agent reports, if any. */
    private void recordResult(int voter, String id) throws IOException {
        CommandRun response = CommandRun.of("decisions", id, "--json", "--wait=5s", "--api=" + api(voter));
        if (response.code() == 0) {
            String choice =
                    new ObjectMapper().readTree(response.out()).path("choice").asText();
            synchronized (decided) {
                String before = decided.putIfAbsent(id, choice);
                assertTrue(before == null || before.equals(choice), id + " was " + before + " and is " + choice);
            }
        }
    }

    @Test
    void nothingDecidedIsLostOrContradicted() throws Exception {
        CommandRun.succeed("ca", "init", "--out=" + folder);
        List<Program> agents = start();
        try {
            found();
            for (int kill = 0; kill < KILLS; kill++) {
                String text = "question " + kill;
                String id = CommandRun.succeed("propose", text, "--until=24h", "--api=" + api(kill % VOTERS));
                asked.put(id, CHOICES.get(random.nextInt(CHOICES.size())));
                List<Future<?>> pending = new ArrayList<>();
                try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                    for (int voter = 0; voter < VOTERS; voter++) {
                        int each = voter;
                        pending.add(threads.submit(() -> {
                            vote(each, id);
                            recordResult(each, id);
                            return id;
                        }));
                    }
                    Duration delay = Duration.ofMillis(random.nextInt(KILLED_WITHIN_MILLIS));
                    assertFalse(agents.getFirst().endsWithin(delay), "an agent ended by itself");
                    for (Program agent : agents) {
                        agent.kill();
                    }
                }
                for (Future<?> each : pending) {
                    each.get();
                }
                agents = start();
                finish(agents, id);
            }
        } finally {
            agents.forEach(Program::close);
        }
        assertEquals(asked, decided);
    }

    /** Repeats all answers until every agent reports the result. */
    private void finish(List<Program> agents, String id) throws Exception {
        for (int voter = 0; voter < VOTERS; voter++) {
            int each = voter;
            agents.get(voter).await("the question is decided", () -> {
                for (int other = 0; other < VOTERS; other++) {
                    vote(other, id);
                }
                return CommandRun.of("decisions", id, "--api=" + api(each)).code() == 0;
            });
            recordResult(voter, id);
        }
    }
}
