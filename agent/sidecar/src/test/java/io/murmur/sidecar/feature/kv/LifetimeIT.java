package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.kv.BatchDocuments.DeletedDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ChangeDocument;
import io.murmur.sidecar.run.Sidecar;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Expiring entries, as an application sees them. */
@Timeout(60)
class LifetimeIT extends WritingThroughOneAgent {
    /** The watch reports the expiry, so the test does not sleep. */
    @Test
    void anEntryExpiresAfterItsTtl() throws IOException, InterruptedException {
        try (Events events = api.events("/v1/watch?prefix=session", null)) {
            assertEquals("ready", events.next().name());
            EntryDocument written =
                    Json.read(api.put("/v1/entries/session?ttl=1s", "on").body(), EntryDocument.class);
            assertTrue(Objects.requireNonNull(written.endsMillis()) >= written.writtenMillis() + 1_000);
            assertEquals(
                    "put", Json.read(events.next().data(), ChangeDocument.class).change());
            ChangeDocument end = Json.read(events.next().data(), ChangeDocument.class);
            assertEquals("delete", end.change());
            assertEquals(true, end.ended());
            assertTrue(System.currentTimeMillis() >= written.endsMillis() - 1);
        }
        assertProblem(404, api.get("/v1/entries/session"));
        String listed = api.get("/v1/entries?prefix=session").body();
        assertEquals(List.of(), Json.read(listed, EntriesDocument.class).entries());
        ProofDocument proof = Json.read(api.get("/v1/proofs/session").body(), ProofDocument.class);
        assertEquals("present", proof.verdict(), "its tombstone comes later");
        assertEquals(true, proof.ended());
    }

    @Test
    void everyDeletionErasesAnEndedValueButTreatsItAsMissing() throws Exception {
        List<String> keys = List.of("ended/single", "ended/batch", "ended/prefix");
        for (String key : keys) {
            assertEquals(
                    200, api.put("/v1/entries/" + key + "?ttl=1s", "secret").statusCode());
        }
        Eventually.until(() -> api.get("/v1/entries/ended/prefix").statusCode() == 404);
        api.put("/v1/entries/ended/prefix-live", "secret");

        assertProblem(404, api.delete("/v1/entries/ended/single"));
        assertProblem(412, api.post("/v1/entries", "{\"changes\": [{\"key\": \"ended/batch\", \"delete\": true}]}"));
        assertEquals(
                new DeletedDocument(1, false),
                Json.read(api.delete("/v1/entries?prefix=ended/prefix").body(), DeletedDocument.class));

        for (String key : keys) {
            ProofDocument proof = Json.read(api.get("/v1/proofs/" + key).body(), ProofDocument.class);
            assertEquals("deleted", proof.verdict(), key);
        }
    }

    @Test
    @Tag("slow")
    void anEntryWithOwnerLifetimeExpiresWhenItsOwnerDies() throws Exception {
        Sidecar owner = swarm.start();
        swarm.awaitMembers();
        Requests writer = Requests.to(owner);
        String written = writer.put("/v1/entries/web?lifetime=owner&within=30s&copies=" + swarm.size(), "10.0.0.1")
                .body();
        assertEquals("owner", Json.read(written, EntryDocument.class).lifetime());
        assertEquals(
                200,
                writer.put("/v1/entries/plain?within=30s&copies=" + swarm.size(), "stays")
                        .statusCode());
        assertEquals(200, api.get("/v1/entries/web").statusCode());

        swarm.stop(owner);

        Eventually.until(() -> api.get("/v1/entries/web").statusCode() != 200);
        assertProblem(404, api.get("/v1/entries/web"));
        assertEquals(200, api.get("/v1/entries/plain").statusCode());
    }

    @Test
    void ephemeralIsASynonymOfOwner() throws IOException, InterruptedException {
        String written = api.put("/v1/entries/bound?lifetime=ephemeral", "v").body();
        assertEquals("owner", Json.read(written, EntryDocument.class).lifetime());
    }

    @Test
    void rejectsInvalidLifetimes() throws IOException, InterruptedException {
        assertProblem(400, api.put("/v1/entries/k?ttl=soon", "v"));
        assertProblem(400, api.put("/v1/entries/k?ttl=10ms", "v"));
        assertProblem(400, api.put("/v1/entries/k?ttl=4000d", "v"));
        assertProblem(400, api.put("/v1/entries/k?lifetime=mine", "v"));
        assertProblem(400, api.put("/v1/entries/k?ttl=5s&scope=agent", "v"));
        assertProblem(404, api.get("/v1/entries/k"));
    }
}
