package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ChangeDocument;
import io.murmur.sidecar.testing.InBothTopologies;
import io.murmur.sidecar.testing.Topology;
import io.murmur.sidecar.trust.security.ProofCheck;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that only some agents may write. Two members have the same name. */
@Timeout(60)
@Tag("slow")
class OwnedKeysIT extends InBothTopologies {
    @Override
    protected void startAgents() {
        for (String name : List.of("ada", "ben", "twin", "twin")) {
            swarm.start("agent: {name: " + name + "}");
        }
        swarm.awaitMembers();
    }

    private String everywhere() {
        return "&within=30s&copies=" + swarm.size();
    }

    private Requests api(int index) {
        return Requests.to(swarm.agents().get(index));
    }

    private static EntryDocument entry(HttpResponse<String> response) {
        assertEquals(200, response.statusCode(), response.body());
        return Json.read(response.body(), EntryDocument.class);
    }

    /** Repeats a request whose writers were not found: in a tree, that takes a gather, which may be partial. */
    private static HttpResponse<String> resolved(Eventually.Read<HttpResponse<String>, Exception> request)
            throws Exception {
        return Eventually.read(request, response -> !response.body().contains("the search is partial"));
    }

    private String identity(int index) throws IOException, InterruptedException {
        return String.valueOf(Json.read(api(index).get("/v1/version").body(), VersionDocument.class)
                .identity());
    }

    @Test
    void anOwnedKeyIsReadableByAllAndWritableOnlyByItsOwner() throws Exception {
        EntryDocument written = entry(api(0).put("/v1/entries/mood/now?writers=self" + everywhere(), "fine"));
        assertEquals("mood/now", written.name());
        assertEquals(List.of(identity(0)), written.writers());
        for (String owner : List.of("ada", written.owner(), identity(0))) {
            assertEquals(
                    "fine",
                    entry(resolved(() -> api(1).get("/v1/entries/mood/now?writers=" + owner)))
                            .value());
        }
        assertEquals("key-owner", kind(403, resolved(() -> api(1).put("/v1/entries/mood/now?writers=ada", "bad"))));
        assertEquals("key-owner", kind(403, resolved(() -> api(1).delete("/v1/entries/mood/now?writers=ada"))));
        // the same name with another owner, or with none, is a different key
        entry(api(1).put("/v1/entries/mood/now?writers=self", "other"));
        assertProblem(404, api(1).get("/v1/entries/mood/now"));
        assertEquals(
                "fine", entry(api(0).get("/v1/entries/mood/now?writers=self")).value());
        assertEquals(
                "tombstone",
                entry(api(0).delete("/v1/entries/mood/now?writers=self")).kind());
        assertProblem(404, api(0).get("/v1/entries/mood/now?writers=ada"));
    }

    /** Also covers a writer that has written nothing, whose identity must be requested. */
    @Test
    void aKeyWithSeveralWritersIsWritableOnlyByThem() throws Exception {
        String third = identity(2).substring(0, 16);
        entry(resolved(() -> api(0).put("/v1/entries/plan?writers=ada,ben," + third + everywhere(), "first")));
        entry(resolved(() -> api(2).put("/v1/entries/plan?writers=self,ben,ada" + everywhere(), "second")));
        String path = "/v1/entries/plan?writers=" + third + ",ben,ada";
        EntryDocument read = entry(resolved(() -> api(3).get(path)));
        assertEquals("second", read.value());
        assertEquals("plan", read.name());
        assertEquals(3, read.writers() == null ? 0 : read.writers().size());
        assertEquals("key-owner", kind(403, resolved(() -> api(3).put(path, "intruder"))));
        assertProblem(404, api(3).get("/v1/entries/plan?writers=ada,ben"));
    }

    @Test
    void listsAndWatchesShowNamesAndWriters() throws Exception {
        try (Events events = api(0).events("/v1/watch?writers=self&prefix=seen", null)) {
            assertEquals("ready", events.next().name());
            entry(api(0).put("/v1/entries/seen", "by any agent"));
            entry(api(0).put("/v1/entries/unseen?writers=self", "1"));
            entry(api(0).put("/v1/entries/seen?writers=self", "2"));
            EntryDocument seen =
                    Json.read(events.next().data(), ChangeDocument.class).entry();
            assertNotNull(seen);
            assertEquals("2", seen.value());
            assertEquals("seen", seen.label());
        }
        EntriesDocument page =
                Json.read(api(0).get("/v1/entries?writers=ada&prefix=seen").body(), EntriesDocument.class);
        assertEquals(
                List.of("2"), page.entries().stream().map(EntryDocument::value).toList());
        assertNull(entry(api(0).get("/v1/entries/seen")).writers());
    }

    @Test
    void aWatchHidesInternalEntriesUnlessItSelectsThem() throws Exception {
        String scope = topology == Topology.TREE ? "scope=group" : "scope=swarm"; // where tags are
        try (Events plain = api(0).events("/v1/watch?" + scope, null);
                Events byWriter = api(0).events("/v1/watch?writers=self&" + scope, null);
                Events internal = api(0).events("/v1/watch?internal=show&" + scope, null)) {
            for (Events events : List.of(plain, byWriter, internal)) {
                assertEquals("ready", events.next().name());
            }
            assertEquals(200, api(0).put("/v1/tags/role", "worker").statusCode());
            entry(api(0).put("/v1/entries/last?writers=self&" + scope, "1"));
            assertEquals(List.of(), internalLabels(plain));
            assertTrue(internalLabels(byWriter).contains("murmur/tags"));
            assertTrue(internalLabels(internal).contains("murmur/tags"));
        }
    }

    /** Returns the internal entries that a watch reports before the key {@code last}. */
    private static List<String> internalLabels(Events events) throws IOException {
        List<String> labels = new ArrayList<>();
        while (!labels.contains("last")) {
            ChangeDocument change = Json.read(events.next().data(), ChangeDocument.class);
            labels.add(Objects.requireNonNull(change.entry()).label());
        }
        return labels.stream().filter(label -> label.startsWith("murmur/")).toList();
    }

    @Test
    void aProofShowsTheWritersInTheKey() throws Exception {
        entry(api(0).put("/v1/entries/proved?writers=self", "true"));
        ProofDocument proof =
                Json.read(api(0).get("/v1/proofs/proved?writers=self").body(), ProofDocument.class);
        byte[] key = Base64.getDecoder().decode(proof.keyBase64());
        assertArrayEquals("proved".getBytes(StandardCharsets.UTF_8), Arrays.copyOfRange(key, 18, key.length));
        ProofCheck.Finding finding =
                ProofCheck.check(Scope.SWARM, key, proof.proof(), proof.entry(), Hash.parse(proof.root()));
        assertTrue(finding.holds(), finding.message());
        assertEquals(200, api(0).get("/v1/convergence/proved?writers=self").statusCode());
        assertEquals(200, api(0).get("/v1/count/proved?writers=self").statusCode());
    }

    /** In a tree, random ids decide which twins are in an agent's group, and a single one there hides the other. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aNameOfSeveralMembersIsRejectedUnlessOnlyOneIsInTheGroup(int index) throws Exception {
        Eventually.until(() -> {
            HttpResponse<String> response = api(index).get("/v1/entries/absent?writers=twin");
            boolean ambiguous =
                    response.statusCode() == 400 && response.body().contains("several members are named twin");
            return twinsInGroupOf(index) == 1 ? response.statusCode() == 404 : ambiguous;
        });
    }

    private long twinsInGroupOf(int index) {
        Roster roster = swarm.agents().get(index).node().view().roster();
        return swarm.agents().subList(2, 4).stream()
                .map(twin -> roster.find(twin.node().self().id()))
                .filter(twin -> twin != null && twin.status() != Status.LEFT)
                .count();
    }

    @ParameterizedTest
    @CsvSource({
        "400, bad-request, a?writers=, names or ids",
        "400, bad-request, 'a?writers=ada,,ben', names or ids",
        "400, bad-request, 'a?writers=1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17', up to 16",
        "404, not-found, a?writers=nobody, no member named nobody",
        "404, not-found, a?writers=00112233445566aa, does not respond",
        "400, key-size, ?writers=self, must have 1 to 494 bytes",
        "403, reserved, murmur/voter?writers=self, murmur/",
        "403, reserved, 'murmur%2Fvoter?writers=self,ben', murmur/",
    })
    void rejectsAnInvalidWriteWithAOneLineMessage(int status, String kind, String path, String expected)
            throws Exception {
        // in a tree, names resolve through a gather that may be partial or cached
        HttpResponse<String> response = Eventually.read(
                () -> api(0).put("/v1/entries/" + path, "value"), received -> received.statusCode() == status);
        assertEquals(kind, kind(status, response));
        String detail = assertProblem(status, response).detail();
        assertTrue(detail.contains(expected), detail);
        assertTrue(!detail.contains("\n"), detail);
    }

    private static String kind(int status, HttpResponse<String> response) {
        return assertProblem(status, response).type().replace("urn:murmur:problem:", "");
    }
}
