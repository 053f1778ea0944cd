package io.murmur.sidecar.feature.merging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.merging.MergingDocuments.ExtremeDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InBothTopologies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Changes at one agent reach the reads and watches of another. */
@Timeout(120)
class MergingIT extends InBothTopologies {
    @Test
    void everyKindReachesAnotherAgentWithItsProofs() throws Exception {
        Sidecar ada = swarm.start();
        Sidecar ben = swarm.start();
        swarm.awaitMembers();
        String verified = "\nverified: 1 part is under the swarm root, with valid signatures\n";
        try (Events set = Requests.to(ben).events("/v1/sets/blocked/watch", null)) {
            assertEquals("ready", set.next().name());
            CommandRun.at(ada, "set", "add", "blocked", "eve").expect(0);
            assertEquals("{\"change\":\"add\",\"element\":\"eve\"}", set.next().data());
            assertEquals(
                    "eve" + verified,
                    CommandRun.at(ben, "set", "list", "blocked", "--verify").expect(0));
            CommandRun.at(ben, "set", "remove", "blocked", "eve").expect(0);
            assertEquals(
                    "{\"change\":\"remove\",\"element\":\"eve\"}", set.next().data());
        }
        Eventually.until(
                () -> CommandRun.at(ada, "set", "contains", "blocked", "eve").code() == 1);

        try (Events maximum = Requests.to(ben).events("/v1/maxima/high/watch", null)) {
            CommandRun.at(ada, "max", "raise", "high", "-3").expect(0);
            assertEquals(
                    -3, Json.read(maximum.next().data(), ExtremeDocument.class).value());
        }
        awaitOutput("-3\n", ben, "max", "watch", "high", "--count", "1");

        CommandRun.at(ada, "map", "put", "owners", "billing", "ada").expect(0);
        CommandRun.at(ada, "min", "lower", "low", "7").expect(0);
        awaitOutput("ada" + verified, ben, "map", "get", "owners", "billing", "--verify");
        awaitOutput("7" + verified, ben, "min", "get", "low", "--verify");
    }

    private static void awaitOutput(String expected, Sidecar agent, String... words) {
        Eventually.until(() -> CommandRun.at(agent, words).out().equals(expected));
    }
}
