package io.murmur.sidecar.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares one durable shard of three agents with three etcd members on the same disk. The same clients write 100-byte
 * values to each leader in turn. The test fails if a write fails; the figures are only printed.
 */
@Tag("campaign")
class BesideEtcdIT {
    private static final List<String> NAMES = List.of("ada", "ben", "cleo");
    private static final int WARM_SECONDS = Integer.getInteger("ledger.warm", 240);
    private static final int ROUNDS = Integer.getInteger("ledger.rounds", 3);
    private static final int SECONDS = 3;

    private final List<String> addresses =
            Ports.free(12).stream().map(port -> "127.0.0.1:" + port).toList();
    private final List<String> agents = addresses.subList(0, 3);
    private final List<String> apis = addresses.subList(3, 6);
    private final List<String> peers = addresses.subList(6, 9);
    private final List<String> members = addresses.subList(9, 12);
    private final List<Program> programs = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void stop() throws InterruptedException {
        for (Program program : programs) {
            program.kill();
        }
    }

    @Test
    void bothAcceptEveryWrite() throws Exception {
        String etcd = Program.onThePath("etcd");
        GoClients clients = GoClients.build(folder);
        String key = Keyring.generate(new SecureRandom());
        for (int i = 0; i < NAMES.size(); i++) {
            programs.add(agent(i, key));
            programs.add(member(i, etcd));
        }
        programs.getFirst()
                .await(
                        "a first write",
                        () -> CommandResult.of("ledger", "put", "first", "1", "--api=" + apis.getFirst())
                                        .code()
                                == 0);
        programs.getLast().awaitOk(URI.create("http://" + members.getLast() + "/health"));
        // Three JIT compilers on two cores need minutes to warm up. These runs show the performance until then.
        for (int count : List.of(64, 8, 512, 8, 1, 64)) {
            load(clients, "murmur", count, Math.max(1, WARM_SECONDS / 6));
        }
        load(clients, "etcd-json", 8, 1);
        for (int round = 0; round < ROUNDS; round++) {
            for (int count : List.of(1, 64, 512)) {
                for (String dialect : List.of("murmur", "etcd-json", "etcd-grpc")) {
                    load(clients, dialect, count, SECONDS);
                }
            }
        }
    }

    private void load(GoClients clients, String dialect, int count, int seconds) throws Exception {
        String leader = "http://" + (dialect.equals("murmur") ? leadingAgent() : leadingMember());
        JsonNode figures = GoClients.report(
                clients.start(List.of("load", dialect, leader, Integer.toString(count), Integer.toString(seconds))));
        System.out.println(dialect + ", " + count + " clients, " + seconds + " s: " + figures);
    }

    private String leadingAgent() {
        String status = CommandResult.of("ledger", "status", "--json", "--api=" + apis.getFirst())
                .out();
        return apis.get(NAMES.indexOf(Json.read(status, LedgerStatusDocument.class)
                .shards()
                .getFirst()
                .leader()));
    }

    private String leadingMember() throws IOException {
        for (String member : members) {
            try (InputStream metrics =
                    URI.create("http://" + member + "/metrics").toURL().openStream()) {
                if (new String(metrics.readAllBytes(), StandardCharsets.UTF_8).contains("\netcd_server_is_leader 1")) {
                    return member;
                }
            }
        }
        throw new AssertionError("etcd has no leader");
    }

    /** Starts an agent with the JIT, collector and heap settings that the launcher uses. */
    private Program agent(int number, String key) throws IOException {
        String name = NAMES.get(number);
        List<String> command = new ArrayList<>(ProcessSwarm.command());
        Map<String, String> launcher = Map.of(
                "-XX:+UseSerialGC",
                "-XX:+UseG1GC",
                "-XX:TieredStopAtLevel=1",
                "-XX:TieredStopAtLevel=" + Integer.getInteger("ledger.tier", 4),
                "-Xmx64m",
                "-Xmx1g");
        command.replaceAll(word -> launcher.getOrDefault(word, word));
        command.addAll(List.of(
                "--name=" + name,
                "--bind=" + agents.get(number),
                "--join=" + agents.getFirst(),
                "--api=" + apis.get(number),
                "--data-dir=" + name));
        return Program.start(
                name,
                folder,
                command,
                Map.of(
                        "MURMUR_SECURITY_KEYS",
                        key,
                        "MURMUR_LEDGER_BIND",
                        agents.get(number),
                        "MURMUR_LEDGER_FOUNDERS",
                        String.join(",", NAMES)));
    }

    private Program member(int number, String etcd) throws IOException {
        String cluster = IntStream.range(0, peers.size())
                .mapToObj(i -> "etcd" + i + "=http://" + peers.get(i))
                .collect(Collectors.joining(","));
        return Program.start(
                "etcd" + number,
                folder,
                List.of(
                        etcd,
                        "--name=etcd" + number,
                        "--initial-cluster=" + cluster,
                        "--listen-peer-urls=http://" + peers.get(number),
                        "--initial-advertise-peer-urls=http://" + peers.get(number),
                        "--listen-client-urls=http://" + members.get(number),
                        "--advertise-client-urls=http://" + members.get(number)),
                Map.of());
    }
}
