package io.murmur.sidecar.kv;

import static io.murmur.sidecar.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.HostPort;
import io.murmur.sidecar.http.Events;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.watch.WatchDocuments.ChangeDocument;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Entries that end by themselves, as an application sees them. */
class LifetimeIT {
    private static Sidecar sidecar = start();
    private static Requests api = Requests.to(sidecar);

    private static Sidecar start() {
        Config config = Config.DEFAULT
                .with(new Config.Agent(
                        "it", new HostPort("127.0.0.1", 0), "", List.of(), ConfigDuration.parse("100ms")))
                .with(new Config.Api(
                        true,
                        new HostPort("127.0.0.1", 0),
                        false,
                        Config.DEFAULT.api().bodyMax(),
                        ConfigDuration.parse("1s"),
                        16,
                        2,
                        ConfigDuration.parse("15s")));
        try {
            Keyring keyring = Keyring.of("it", List.of(Keyring.generate(new SecureRandom())));
            return Sidecar.start(config, keyring, "test", List.of());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterAll
    static void stop() {
        sidecar.leave();
    }

    /** The watch tells the end, so that the test need not wait for a time. */
    @Test
    void anEntryIsGoneAfterItsTime() throws IOException, InterruptedException {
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
        assertProblem(404, api.delete("/v1/entries/session"));
        String listed = api.get("/v1/entries?prefix=session").body();
        assertEquals(List.of(), Json.read(listed, EntriesDocument.class).entries());
        ProofDocument proof = Json.read(api.get("/v1/proofs/session").body(), ProofDocument.class);
        assertEquals("present", proof.verdict(), "its tombstone comes later");
        assertEquals(true, proof.ended());
    }

    @Test
    void anEntryMayEndWithItsOwner() throws IOException, InterruptedException {
        String written = api.put("/v1/entries/web?lifetime=owner", "10.0.0.1").body();
        assertEquals("owner", Json.read(written, EntryDocument.class).lifetime());
        assertEquals(200, api.get("/v1/entries/web").statusCode());
    }

    @Test
    void whatMakesNoSenseIsRefused() throws IOException, InterruptedException {
        assertProblem(400, api.put("/v1/entries/k?ttl=soon", "v"));
        assertProblem(400, api.put("/v1/entries/k?ttl=10ms", "v"));
        assertProblem(400, api.put("/v1/entries/k?ttl=4000d", "v"));
        assertProblem(400, api.put("/v1/entries/k?lifetime=mine", "v"));
        assertProblem(400, api.put("/v1/entries/k?ttl=5s&scope=agent", "v"));
        assertProblem(404, api.get("/v1/entries/k"));
    }
}
