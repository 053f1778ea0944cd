package io.murmur.sidecar.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Voters of the last release and of this one change to a rule with factors, once both have signed their support. */
@Timeout(180)
@Tag("slow")
class WeightFactorsIT {
    @TempDir
    private Path folder = Path.of("");

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private CommandRun ca(String... words) {
        List<String> all = new ArrayList<>(List.of("ca"));
        all.addAll(List.of(words));
        all.add("--key=" + file("authority.key"));
        return CommandRun.of(all.toArray(String[]::new));
    }

    @Test
    void aVoterIsRefusedUntilItSupportsFactorsAndThenLearnsResults() throws Exception {
        String _ = MixedAgents.oldClassPath();
        CommandRun.of("ca", "init", "--out=" + folder).expect(0);
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.trust(folder.resolve("authority.pub"));
            agents.start(0, MixedAgents.FLAT, 0);
            agents.startOld(1, MixedAgents.FLAT, 0);
            Sidecar current = Objects.requireNonNull(agents.current().get(0));
            switchToFactors(agents, current);

            String id = CommandRun.at(current, "propose", "roll out v2", "--until=10m")
                    .expect(0)
                    .strip();
            CommandRun.at(current, "vote", id, "accept").expect(0); // its weight is a quorum
            CommandRun.at(current, "decisions", id, "--wait=60s").expect(0);
            Eventually.until(() ->
                    agents.get(1, "/v1/questions/" + id).path("status").asText().equals("decided"));
            assertEquals(1, agents.get(1, "/v1/voters").at("/epoch/number").asInt(-1));
        }
    }

    private void switchToFactors(MixedAgents agents, Sidecar current) throws Exception {
        Eventually.until(() -> Files.exists(folder.resolve("data-1/a1.request")));
        ca("issue", file("data-0/a0.request"), "--voter", "--weight=9").expect(0);
        ca("issue", file("data-1/a1.request"), "--voter").expect(0);
        String a0 = file("data-0/a0.passport");
        String a1 = file("data-1/a1.passport");
        ca("found", a0, a1, "--weights=stake", "--out=" + file("first")).expect(0);
        CommandRun.at(current, "found", file("first")).expect(0);
        agents.awaitAll(
                "the first voters", agent -> agents.get(agent, "/v1/voters").has("epoch") ? "" : "none");

        agents.leave(1);
        String support = "--support=" + file("support");
        Eventually.until(() ->
                CommandRun.at(current, "voters", support).err().matches("(?s).*no response from a1 \\(\\w+\\): .*"));
        String after = "--after=" + file("first");
        String out = "--out=" + file("next");
        String refusal =
                ca("found", a0, a1, "--weights=factors", support, after, out).expectError(1);
        assertTrue(refusal.contains("a1 (") && !refusal.contains("a0 ("), refusal);

        agents.startOld(1, MixedAgents.FLAT, 0);
        String both = "--support=" + file("both");
        Eventually.until(() -> !CommandRun.at(current, "voters", both).err().contains("no response"));
        ca("found", a0, a1, "--weights=factors", both, after, out).expect(0);
        try (Events events = Requests.to(current).events("/v1/voters/watch", null)) {
            assertFalse(events.next().data().contains("\"rule\""));
            CommandRun.at(current, "found", file("next")).expect(0);
            while (!events.next().data().contains("\"rule\"")) {
                // the voters have not handed over yet
            }
        }
        String listed = CommandRun.at(current, "voters", "--watch", "--count=1").expect(0);
        assertTrue(listed.contains("(half-life)"), listed);
    }
}
