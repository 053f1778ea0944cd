package io.murmur.sidecar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.protocol.manual.ProblemRow;
import io.murmur.sidecar.testing.CommandRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the commands make of an agent's problems, and of wrong input. */
@Timeout(120)
class ProblemsIT {
    @Test
    void aWriteReportsEachProblemOnceAndTellsAnUnknownOutcomeFromARefusal() throws IOException {
        Queue<ProblemRow> next = new ConcurrentLinkedQueue<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/entries/k", exchange -> {
            ProblemRow row = next.remove();
            byte[] body = row.document().getBytes(UTF_8);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(row.status(), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.createContext(
                "/v1/access",
                exchange -> { // a command asks after a refusal of its role
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.start();
        try {
            for (ProblemRow row : ProblemRow.all()) {
                next.add(row);
                CommandRun run =
                        CommandRun.at("127.0.0.1:" + server.getAddress().getPort() + "/v1", "put", "k", "v");
                // The detail of not-saved says whether it had an effect, and only `call` makes calls.
                boolean unknown = row.effect().equals("possible") && !row.kind().matches("not-saved|call-.*");
                String line = run.expectError(unknown || row.kind().matches("no-quorum|no-gateway") ? 3 : 1);
                assertEquals(row.status() != 401, line.contains("Title: detail"), row + ": " + line);
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aWriteWithoutAnAgentsResponseIsNeitherASuccessNorARefusal() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/entries/", exchange -> {
            String key = exchange.getRequestURI().getPath().replace("/v1/entries/", "");
            exchange.getResponseHeaders().add("Connection", "close");
            if (!key.equals("lost")) {
                exchange.sendResponseHeaders(Integer.parseInt(key), -1);
            }
            exchange.close();
        });
        server.start();
        try {
            String api = "127.0.0.1:" + server.getAddress().getPort();
            assertTrue(CommandRun.at(api, "put", "lost", "v").expectError(3).contains("may have been applied"));
            assertTrue(CommandRun.at(api, "put", "502", "v").expectError(3).contains("may have been applied"));
            assertTrue(CommandRun.at(api, "put", "200", "v").expectError(1).contains("is this a Murmur agent?"));
        } finally {
            server.stop(0);
        }
        assertTrue(CommandRun.at("127.0.0.1:73483", "get", "k").expectError(2).contains("invalid API address"));
        assertTrue(CommandRun.of("members", "--api", "").expectError(2).contains("--api is empty"));
    }

    @Test
    void aTokenFileIsNeitherOverwrittenNorEmpty(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("token"), "secret").toString();
        String alias = folder + "/./token";
        for (String line : List.of("proof k --signers 1 --out", "revocations --out", "ledger backup")) {
            String[] words = (line + " " + alias + " --token-file " + file).split(" ", -1);
            assertTrue(CommandRun.at("127.0.0.1:1", words).expectError(2).contains("would overwrite"), line);
        }
        Files.writeString(Path.of(file), "\n");
        assertTrue(CommandRun.at("127.0.0.1:1", "get", "k", "--token-file", file)
                .expectError(2)
                .contains("has no token"));
    }

    @Test
    void anOversizedFileIsRefused(@TempDir Path folder) throws IOException {
        String huge = folder.resolve("huge").toString();
        try (RandomAccessFile sparse = new RandomAccessFile(huge, "rw")) {
            sparse.setLength(3L << 30);
        }
        for (String line : List.of(
                "put k --file",
                "call echo --file",
                "batch",
                "import",
                "members --token-file",
                "join --no-start --token-file",
                "agent --check-config --config")) {
            CommandRun run = CommandRun.of((line + " " + huge).split(" ", -1));
            assertEquals(2, run.code(), line + ": " + run.err());
            assertTrue(run.err().matches("(?s).*(larger than|a line has over).*"), line + ": " + run.err());
        }
    }

    @Test
    void joinRefusesWhatItDoesNotUnderstand() {
        String token = "murmur-join-" + "A".repeat(43) + "@127.0.0.1:1";
        assertTrue(CommandRun.of("join", "", "--", "true").expectError(2).contains("is empty"));
        assertTrue(CommandRun.of("join", token, "—ledger").expectError(2).contains("no part of the token"));
        assertTrue(CommandRun.of("join", "—tag", "a=b", token).expectError(2).contains("no part of the token"));
        assertFalse(CommandRun.of("join", "--token-file", token).expectError(2).contains("AAAA"));
    }
}
