package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.feature.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.run.AgentThreads;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents in this JVM get the swarm's keys from two issuers. */
class KeyDeliveryIT {
    private final List<Sidecar> running = new CopyOnWriteArrayList<>();
    private final List<Integer> ports = Ports.free(2);
    private final Path folder;

    KeyDeliveryIT(@TempDir Path folder) {
        this.folder = folder;
        CommandResult.of(
                        "init",
                        "--secret=" + folder.resolve("secret"),
                        "--key=" + folder.resolve("authority.key"),
                        "--address=127.0.0.1:" + ports.get(0),
                        "--address=127.0.0.1:" + ports.get(1))
                .assertSuccess();
    }

    @AfterEach
    void stop() {
        running.forEach(agent -> agent.node().kill());
        running.parallelStream().forEach(Sidecar::close);
    }

    private CommandResult join(String name, int port, String token) {
        return CommandResult.of(
                "join",
                token,
                "--no-start",
                "--timeout=2m",
                "--name=" + name,
                "--dir=" + folder.resolve(name),
                "--bind=127.0.0.1:" + port,
                "--api=127.0.0.1:0");
    }

    private Sidecar startIssuer(int number) throws Exception {
        String name = "issuer-" + number;
        join(name, ports.get(number), "--token-file=" + folder.resolve("secret/" + name + ".token"))
                .assertSuccess();
        return start(name);
    }

    private KeyFile keys(String name) {
        return new KeyFile(folder.resolve(name).resolve("data/swarm.key"));
    }

    private Sidecar start(String name) throws Exception {
        Config config = ConfigReader.read(
                name,
                Files.readString(folder.resolve(name).resolve("murmur.yaml")),
                Map.of("MURMUR_API_ENABLED", String.valueOf(name.startsWith("issuer"))));
        ConfigSource source = new ConfigSource() {
            @Override
            public Config config() {
                return config;
            }

            @Override
            public Keyring keyring(Config ignored) throws IOException {
                return Keyring.of(config.swarm().id(), keys(name).read());
            }

            @Override
            public KeyFile keyFile(Config ignored) {
                return keys(name);
            }
        };
        Sidecar agent = Sidecar.start(config, source.keyring(config), source, "test", List.of(), AgentThreads::shared);
        running.add(agent);
        return agent;
    }

    private static CommandResult at(Sidecar agent, String... words) {
        String api =
                "--api=127.0.0.1:" + Objects.requireNonNull(agent.api()).bound().getPort();
        return CommandResult.of(Stream.concat(Stream.of(words), Stream.of(api)).toArray(String[]::new));
    }

    private static boolean isAdmitted(Sidecar agent) {
        return agent.node().view().stage() == Lifecycle.READY
                && agent.node().troubles().ready()
                && agent.node().view().roster().live() > 1;
    }

    private void leave(Sidecar agent) {
        running.remove(agent);
        agent.leave();
    }

    @Tag("slow")
    @Test
    void anAgentThatMissedAKeyRotationSavesTheNewKeyWhichAnIssuerThatMissedItTooCannotUndo() throws Exception {
        Sidecar issuer = startIssuer(0);
        Sidecar stale = startIssuer(1);
        Eventually.until(() -> running.stream().allMatch(KeyDeliveryIT::isAdmitted));
        String token = Eventually.read(() -> at(issuer, "invite"), result -> result.code() == 0)
                .out();
        join("ada", 0, token).assertSuccess();
        leave(stale);

        List<String> former = keys("ada").read();
        Eventually.until(() -> at(issuer, "keys", "add").code() == 0);
        for (List<String> step :
                List.of(List.of("use", keys("issuer-0").read().getLast()), List.of("remove", former.getFirst()))) {
            String number = Keyring.formatId(Keyring.keyId(step.getLast()));
            Eventually.until(() -> at(issuer, "keys", step.getFirst(), number).code() == 0);
        }
        List<String> current = keys("issuer-0").read();
        assertNotEquals(former, current);

        Sidecar ada = start("ada");
        Eventually.until(() -> isAdmitted(ada));
        assertEquals(current, keys("ada").read());
        assertFalse(issuer.operations().keys().receive(former));
        start("issuer-1");
        Eventually.until(() -> issuer.node().view().roster().live() == 3);
        assertEquals(current, keys("issuer-1").read());
    }

    @Tag("campaign")
    @Timeout(600)
    @Test
    void aFleetEnrolsWithOneTokenWhileOneOfTwoIssuersIsKilled() throws Exception {
        int agents = Integer.getInteger("enrol.agents", 300);
        Sidecar doomed = startIssuer(0);
        Sidecar survivor = startIssuer(1);
        Eventually.until(() -> at(doomed, "delegate", "--list").out().contains("issuer-1"));
        String token = Eventually.read(() -> at(doomed, "invite", "--uses=" + agents), result -> result.code() == 0)
                .out();
        String id = String.format("%016x", JoinToken.parse(token).id());
        Eventually.until(() -> at(survivor, "invite", "list").out().contains(id));

        long startNanos = System.nanoTime();
        AtomicInteger enrolled = new AtomicInteger();
        List<Future<Sidecar>> fleet = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < agents; number++) {
                String name = "agent-" + number;
                fleet.add(threads.submit(() -> {
                    join(name, 0, token).assertSuccess();
                    enrolled.incrementAndGet();
                    return start(name);
                }));
            }
            // The issuer's count is ahead of the commands, which then still write their files.
            Eventually.until(() -> enrolled.get() > 0);
            doomed.node().kill();
            running.remove(doomed);
            doomed.close();
            System.out.println("killed an issuer after " + enrolled.get() + " agents had enrolled");
        }
        for (Future<Sidecar> agent : fleet) {
            var _ = agent.get();
        }
        Duration enrolling = Duration.ofNanos(System.nanoTime() - startNanos);
        var _ = Eventually.read(
                () -> running.stream().filter(agent -> !isAdmitted(agent)).count(), out -> out == 0);
        Duration taken = Duration.ofNanos(System.nanoTime() - startNanos);
        System.out.println(agents + " agents had started after " + enrolling.toMillis()
                + " ms, and were admitted after " + taken.toMillis() + " ms");
        assertTrue(taken.compareTo(Duration.ofMinutes(2)) <= 0, taken.toString());
    }
}
