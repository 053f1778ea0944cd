package io.murmur.sidecar.feature.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.Murmur;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeysDocument;
import io.murmur.sidecar.testing.CommandRun;
import java.io.BufferedReader;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches that receive no changes, because there are none or because their agent is partitioned. */
@Timeout(120)
@Tag("slow")
class LedgerWatchIT {
    private static final String WATCH = "/v1/ledger-watch?prefix=quiet";

    private static String cursor(Requests api) throws Exception {
        return Json.read(api.get("/v1/ledger?prefix=quiet").body(), LedgerKeysDocument.class)
                .cursor();
    }

    @Test
    void aQuietWatchCanBeResumedAfterOtherKeysHaveFilledTheFeed(@TempDir Path folder) throws Exception {
        try (LocalLedger swarm = new LocalLedger(folder, "ada")) {
            Requests api = Requests.to(swarm.start("ada", Map.of()));
            swarm.awaitLeaders();
            String first = cursor(api);
            String last = first;
            try (Events events = api.events(WATCH, first)) {
                assertEquals("ready", events.next().name());
                for (int i = 0; i < 70; i++) {
                    api.put("/v1/ledger/busy", "x".repeat(LedgerLimits.VALUE_BYTES_MAX));
                }
                for (String now = cursor(api); !last.equals(now); ) {
                    Events.Event event = events.next();
                    assertEquals("progress", event.name());
                    last = event.id();
                }
            }
            api.put("/v1/ledger/quiet", "at last");
            assertTrue(swarm.at("ada", "ledger watch --prefix=quiet --count=1 --since=" + last)
                    .assertSuccess()
                    .contains("at last"));
            assertEquals(
                    1,
                    swarm.at("ada", "ledger watch --prefix=unused --count=1 --since=" + first)
                            .code());
        }
    }

    @Test
    @Tag("slow")
    void aWatchEndsWithItsCursorWhenTheQuorumIsLost(@TempDir Path folder) throws Exception {
        try (LocalLedger swarm = new LocalLedger(folder, "ada", "ben")) {
            Requests api = Requests.to(swarm.start("ada", Map.of("ledger.deadline", "5s")));
            swarm.start("ben", Map.of());
            swarm.awaitLeaders();
            PipedReader printed = new PipedReader();
            PrintWriter out = new PrintWriter(new PipedWriter(printed), true);
            StringWriter err = new StringWriter();
            String address = "--api=" + CommandRun.api(swarm.agent("ada"));
            String since = "--since=" + cursor(api);
            CompletableFuture<Integer> command = CompletableFuture.supplyAsync(
                    () -> Murmur.run(out, new PrintWriter(err, true), "ledger", "watch", address, since),
                    Thread::startVirtualThread);
            api.put("/v1/ledger/quiet", "old");
            assertEquals("put quiet = old", new BufferedReader(printed).readLine());
            String cursor = cursor(api);
            try (Events events = api.events(WATCH, cursor)) {
                assertEquals("ready", events.next().name());
                swarm.stop("ben");
                Events.Event last = events.next();
                assertEquals("unavailable", last.name());
                assertEquals(cursor, last.id());
                assertThrows(AssertionError.class, events::next, "the stream is still open");
            }
            assertEquals(3, command.join());
            assertTrue(err.toString().contains("cut off") && err.toString().contains(cursor), err.toString());
            CommandRun status = swarm.at("ada", "ledger status");
            assertEquals(1, status.code());
            assertTrue(status.out().contains("replicas answer only at ada"), status.out());
        }
    }

    @Test
    @Tag("slow")
    void theCommandReconnectsAfterSilenceAndEndsIfThatFails() throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            CompletableFuture<CommandRun> command = CompletableFuture.supplyAsync(
                    () -> CommandRun.of(
                            "ledger", "watch", "--idle-timeout=2s", "--api=127.0.0.1:" + frozen.getLocalPort()),
                    Thread::startVirtualThread);
            try (Socket first = frozen.accept()) {
                first.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\n\r\nevent: progress\nid: l.7\ndata: {}\n\n".getBytes(UTF_8));
                try (Socket second = frozen.accept()) {
                    assertTrue(
                            new String(second.getInputStream().readAllBytes(), UTF_8).contains("Last-Event-ID: l.7"));
                }
            }
            assertEquals(3, command.join().code());
            assertTrue(
                    command.join().err().contains("--since l.7"), command.join().err());
        }
    }
}
