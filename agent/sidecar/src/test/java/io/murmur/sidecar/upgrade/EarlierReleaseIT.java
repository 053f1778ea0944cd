package io.murmur.sidecar.upgrade;

import static io.murmur.sidecar.upgrade.MixedAgents.FLAT;
import static io.murmur.sidecar.upgrade.MixedAgents.TREE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.application.ApplicationDocuments.ApplicationDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents of the last release share a swarm with those of this one. */
@Timeout(600)
@Tag("slow")
class EarlierReleaseIT {
    @BeforeAll
    static void needsTheRelease() throws Exception {
        MixedAgents.oldClassPath();
    }

    @Test
    void bothFindEachOthersServicesInATreeAndLoseThemAfterAKill(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            for (int agent = 0; agent < 9; agent++) {
                if (agent % 4 == 0) {
                    agents.startOld(agent, TREE, 0);
                } else {
                    agents.start(agent, TREE, 0);
                }
            }
            agents.awaitTree();
            agents.awaitServices();

            agents.api(1).put("/v1/entries/first", "1");
            agents.awaitEntry("first", 200);
            agents.api(4).put("/v1/entries/second", "2");
            agents.awaitEntry("second", 200);
            assertEquals(2, agents.get(0, "/v1/entries").path("entries").size(), "the agents' own entries are hidden");

            agents.kill(8);
            agents.awaitServices();
            agents.kill(3);
            agents.awaitServices();
        }
    }

    @Test
    void anOldAgentReadsListsWorkersAndKeysOfApplications(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(0, TREE, 0);
            agents.start(1, TREE, 0);
            Requests api = agents.api(1);
            var _ = Objects.requireNonNull(agents.current().get(1))
                    .registrations()
                    .workers()
                    .hold("web", Map.of(), "");
            api.put("/v1/tags/skills", "search,code");
            api.put("/v1/tags/last", "1");
            api.put("/v1/services/db", "{\"port\": 1, \"tags\": {\"speaks\": \"en,de\", \"v\": \"2\"}}");
            try (Events stream = api.events("/v1/application", null)) {
                api.put(
                        "/v1/entries/key?application="
                                + stream.next("ready", ApplicationDocument.class)
                                        .id(),
                        "1");
                agents.awaitEntry("key", 200);
                Eventually.until(() -> agents.get(0, "/v1/services/db?where=last=1,v=2")
                                .path("instances")
                                .size()
                        == 1);
                agents.awaitAll(
                        "the worker is listed",
                        agent -> agents.get(agent, "/v1/services/web")
                                                .path("instances")
                                                .size()
                                        == 3
                                ? ""
                                : "is not");
                Eventually.until(() -> agents.get(0, "/v1/members?where=skills=code")
                                .path("members")
                                .size()
                        == 1);
                Eventually.until(() -> agents.get(0, "/v1/entries/key")
                        .path("lifetime")
                        .asText()
                        .equals("owner"));
            }
            agents.awaitEntry("key", 404);
        }
    }

    /** Not even the tombstones fit, so the old agent depends on its only peer to collect them. */
    @Test
    void aFullOldAgentCatchesUpAfterDeletions(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.start(0, TREE, 0);
            agents.startOld(1, TREE, 0, Map.of("MURMUR_LIMITS_ENTRIES", "100"));
            Requests api = agents.api(0);
            for (int i = 0; i < 300; i++) {
                String path = "/v1/entries/" + (i < 280 ? "job/" : "config/") + i;
                Eventually.until(() -> api.put(path, "x").statusCode() == 200);
            }
            Eventually.until(() -> agents.get(1, "/v1/health").toString().contains("is full"));

            CommandRun.at(Objects.requireNonNull(agents.current().get(0)), "delete", "--prefix", "job/")
                    .expect(0);

            agents.awaitAll(
                    "the old agent has collected",
                    agent -> agents.get(agent, "/v1/entries?prefix=config/")
                                            .path("entries")
                                            .size()
                                    == 20
                            ? ""
                            : "lacks keys");
            agents.awaitAll("the roots match", agent -> agents.api(agent).root().equals(api.root()) ? "" : "differs");
            assertEquals(20, agents.get(0, "/v1/entries").path("entries").size());
        }
    }

    @Test
    void anOldAgentPassesOnValuesThatMerge(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(0, FLAT, 0);
            agents.start(1, FLAT, 0);
            Sidecar writer = Objects.requireNonNull(agents.current().get(1));
            for (String command : List.of(
                    "set add s kept",
                    "set add s gone",
                    "set remove s gone",
                    "map put m f old",
                    "map put m f new",
                    "max raise x 4",
                    "min lower n -4")) {
                CommandRun.at(writer, command.split(" ", -1)).expect(0);
            }
            writer.node()
                    .write(
                            new byte[0],
                            1,
                            0,
                            (agent, now) -> MergingValues.of(agent).add(agent, now, "c", 3, null))
                    .get();
            Eventually.until(() -> writer.node().view().parts().count(ValueKind.COUNTER) == 1);
            Eventually.until(() -> agents.api(0).root().equals(agents.api(1).root()));
            agents.leave(1);

            agents.start(2, FLAT, 0);
            Sidecar reader = Objects.requireNonNull(agents.current().get(2));
            Map.of("set list s", "kept", "map get m f", "new", "max get x", "4", "min get n", "-4")
                    .forEach((command, value) ->
                            Eventually.until(() -> CommandRun.at(reader, (command + " --verify").split(" ", -1))
                                    .out()
                                    .startsWith(value + "\nverified: 1 part")));
            Eventually.until(() -> Counter.read(reader.node().view().parts(), "c")
                            .total()
                            .sum()
                            .intValueExact()
                    == 3);
        }
    }

    @Test
    void anOldFlatAgentStaysInASwarmThatBecomesATree(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(0, FLAT, 0);
            for (int agent = 1; agent <= 3; agent++) {
                agents.start(agent, FLAT, 0);
            }
            agents.awaitServices();
            for (int agent = 1; agent <= 3; agent++) {
                agents.leave(agent);
                agents.start(agent, TREE, 0);
            }
            agents.api(0).put("/v1/entries/flat", "1");
            agents.api(2).put("/v1/entries/tree", "1");
            agents.awaitEntry("flat", 200);
            agents.awaitEntry("tree", 200);
            agents.awaitServices();

            agents.kill(3);
            agents.awaitServices();
            agents.kill(0);
            agents.awaitServices();
        }
    }
}
