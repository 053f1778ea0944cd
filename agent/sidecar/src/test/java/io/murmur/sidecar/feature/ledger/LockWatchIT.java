package io.murmur.sidecar.feature.ledger;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.LocksDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The list of locks, and the stream of their holders. */
@Timeout(180)
@Tag("slow")
class LockWatchIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private static Ledger ledger(LocalLedger swarm, String name) {
        return Objects.requireNonNull(swarm.agent(name).ledger()).ledger().within(LedgerLimits.DEADLINE_MAX);
    }

    private static CompletableFuture<?> acquire(Ledger ledger, String lock, long session) {
        return ledger.acquire(lock, session, 1, Bytes.NONE, Duration.ZERO);
    }

    private static String next(Events events) throws IOException {
        LockDocument lock = events.next("lock", LockDocument.class);
        return lock.lock() + (lock.holders().isEmpty() ? " free" : " held");
    }

    @Test
    void listsAndWatchesCoverEveryPage(@TempDir Path folder) throws Exception {
        try (LocalLedger swarm = new LocalLedger(folder, "ada")) {
            Requests api = Requests.to(swarm.start("ada", Map.of()));
            swarm.awaitLeaders();
            Ledger ledger = ledger(swarm, "ada");
            long session = ledger.openSession(HOUR, false).join();
            List<String> names = IntStream.rangeClosed(0, LedgerLimits.PAGE_KEYS_MAX)
                    .mapToObj("task/%04d"::formatted)
                    .toList();
            names.stream().map(name -> acquire(ledger, name, session)).toList().forEach(CompletableFuture::join);
            acquire(ledger, "other", session).join();

            LocksDocument first = Json.read(api.get("/v1/locks?limit=2").body(), LocksDocument.class);
            assertEquals(
                    List.of("other", "task/0000"),
                    first.locks().stream().map(LockDocument::lock).toList());
            assertEquals("task/0000", first.next());
            assertNull(Json.read(api.get("/v1/locks?limit=1&after=task/0999").body(), LocksDocument.class)
                    .next());
            assertEquals(
                    names,
                    swarm.at("ada", "ledger locks --prefix=task/")
                            .assertSuccess()
                            .lines()
                            .skip(1)
                            .map(line -> line.substring(0, line.indexOf(' ')))
                            .toList());
            String page = swarm.at("ada", "ledger locks --limit=1 --after=other --json")
                    .assertSuccess();
            assertEquals("task/0000", Json.read(page, LocksDocument.class).next());
            assertTrue(swarm.at("ada", "ledger locks --watch --count=1")
                    .assertSuccess()
                    .startsWith("other is held at ada (token "));
            try (Events events = api.events("/v1/locks-watch?prefix=task/", null)) {
                for (String name : names) {
                    assertEquals(name + " held", next(events));
                }
                assertEquals("ready", events.next().name());
                ledger.release("other", session).join();
                ledger.release("task/0007", session).join();
                assertEquals("task/0007 free", next(events));
            }
            assertProblem(400, api.get("/v1/locks-watch?lock=a&prefix=a"));
            assertProblem(400, api.get("/v1/locks-watch?lock="));
        }
    }

    @Test
    @Tag("slow")
    void aWatchOutlastsTheLeaderAndEndsWithTheQuorum(@TempDir Path folder) throws Exception {
        List<String> names = new ArrayList<>(List.of("ada", "ben", "cy"));
        try (LocalLedger swarm = new LocalLedger(folder, "ada", "ben", "cy")) {
            for (String name : names) {
                swarm.start(name, Map.of());
            }
            swarm.awaitLeaders();
            String leader = Eventually.read(
                    () -> ledger(swarm, "ada").status().shards().getFirst().leader(), names::contains);
            names.remove(leader);
            Ledger ledger = ledger(swarm, names.getFirst());
            try (Events events =
                    Requests.to(swarm.agent(names.getFirst())).events("/v1/locks-watch?lock=chief", null)) {
                assertEquals("chief free", next(events));
                assertEquals("ready", events.next().name());
                long session = ledger.openSession(HOUR, false).join();
                acquire(ledger, "chief-of-staff", session).join();
                acquire(ledger, "chief", session).join();
                assertEquals("chief held", next(events));

                swarm.stop(leader);
                ledger.closeSession(session).join();
                assertEquals("chief free", next(events));

                swarm.stop(names.getLast());
                assertEquals("unavailable", events.next().name());
                assertThrows(AssertionError.class, events::next, "the stream is still open");
            }
        }
    }
}
