package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.testing.CommandRun.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.KeyFileSource;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents in this JVM get the swarm's keys from two issuers. */
class KeyDeliveryIT {
    /** The control neither runs {@code join} nor greets, and no rate of starts slows it down. */
    private static final int SECURE_TIME_RATIO = 4;

    private final TestSwarm swarm = new TestSwarm().withSharedThreads();
    private final List<Integer> ports = Ports.free(2);
    private final Path folder;

    KeyDeliveryIT(@TempDir Path folder) {
        this.folder = folder;
        CommandRun.succeed(
                "init",
                "--secret=" + folder.resolve("secret"),
                "--key=" + folder.resolve("authority.key"),
                "--address=127.0.0.1:" + ports.get(0),
                "--address=127.0.0.1:" + ports.get(1));
    }

    @AfterEach
    void stop() {
        swarm.agents().forEach(agent -> agent.node().kill());
        swarm.agents().parallelStream().forEach(swarm::stop);
    }

    private CommandRun join(String name, int port, String token) {
        return CommandRun.of(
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
        return KeyFileSource.keysIn(folder.resolve(name));
    }

    private Sidecar start(String name) throws Exception {
        Map<String, String> variables = Map.of("MURMUR_API_ENABLED", String.valueOf(name.startsWith("issuer")));
        return swarm.start(KeyFileSource.in(folder.resolve(name), variables));
    }

    private static boolean isAdmitted(Sidecar agent) {
        return agent.node().view().stage() == Lifecycle.READY
                && agent.node().troubles().ready()
                && agent.node().view().roster().live() > 1;
    }

    @Tag("slow")
    @Test
    void anAgentThatMissedAKeyRotationSavesTheNewKeyWhichAnIssuerThatMissedItTooCannotUndo() throws Exception {
        Sidecar issuer = startIssuer(0);
        Sidecar stale = startIssuer(1);
        Eventually.until(() -> swarm.agents().stream().allMatch(KeyDeliveryIT::isAdmitted));
        String token = CommandRun.soon(issuer, "invite").strip();
        join("ada", 0, token).assertSuccess();
        swarm.leave(stale);

        List<String> former = keys("ada").read();
        CommandRun.soon(issuer, "keys", "add");
        for (List<String> step :
                List.of(List.of("use", keys("issuer-0").read().getLast()), List.of("remove", former.getFirst()))) {
            String number = Keyring.formatId(Keyring.keyId(step.getLast()));
            CommandRun.soon(issuer, "keys", step.getFirst(), number);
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
    @Timeout(1_800)
    @Test
    void aFleetEnrolsWithOneTokenWhileOneOfTwoIssuersIsKilled() throws Exception {
        int agents = Integer.getInteger("enrol.agents", 300);
        Duration plain = formPlainFleet(agents);
        stop();
        Duration secure = enrolFleet(agents);
        assertTrue(secure.compareTo(plain.multipliedBy(SECURE_TIME_RATIO)) <= 0, secure + ", and plain " + plain);
    }

    /** The control: agents that have the key start at once, and one of their two seeds is killed. */
    private Duration formPlainFleet(int agents) throws Exception {
        Sidecar doomed = startPlain("seed-0", "");
        String first = "'" + TestSwarm.address(doomed) + "'";
        String seeds = first + ", '" + TestSwarm.address(startPlain("seed-1", first)) + "'";
        swarm.awaitTree();
        return form("plain", agents, doomed, (name, hasKey) -> {
            hasKey.run();
            return startPlain(name, seeds);
        });
    }

    private Sidecar startPlain(String name, String seeds) {
        return swarm.start("""
                swarm: {topology: hierarchical}
                agent: {name: %s, join: [%s]}
                api: {enabled: false}
                store: {dataDir: '%s'}
                """.formatted(name, seeds, folder.resolve("plain-" + name)));
    }

    private Duration enrolFleet(int agents) throws Exception {
        Sidecar doomed = startIssuer(0);
        Sidecar survivor = startIssuer(1);
        Eventually.until(() -> at(doomed, "delegate", "--list").out().contains("issuer-1"));
        String token = CommandRun.soon(doomed, "invite", "--uses=" + agents).strip();
        String id = String.format("%016x", JoinToken.parse(token).id());
        Eventually.until(() -> at(survivor, "invite", "list").out().contains(id));
        return form("secure", agents, doomed, (name, hasKey) -> {
            join(name, 0, token).assertSuccess();
            hasKey.run();
            return start(name);
        });
    }

    /** Starts agents at once, and kills a seed when the first has the key. Returns the time until all are admitted. */
    private Duration form(String kind, int agents, Sidecar doomed, Starter starter) throws Exception {
        long startNanos = System.nanoTime();
        AtomicInteger enrolled = new AtomicInteger();
        List<Future<Sidecar>> fleet = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < agents; number++) {
                String name = "agent-" + number;
                fleet.add(threads.submit(() -> starter.start(name, enrolled::incrementAndGet)));
            }
            // The issuer's count is ahead of the commands, which then still write their files.
            Eventually.until(() -> enrolled.get() > 0);
            swarm.kill(List.of(doomed));
            System.out.println("killed a seed after " + enrolled.get() + " agents had the key");
        }
        for (Future<Sidecar> agent : fleet) {
            var _ = agent.get();
        }
        Duration enrolling = Duration.ofNanos(System.nanoTime() - startNanos);
        swarm.awaitAdmissions(KeyDeliveryIT::isAdmitted);
        Duration taken = Duration.ofNanos(System.nanoTime() - startNanos);
        System.out.println(agents + " " + kind + " agents had started after " + enrolling.toMillis()
                + " ms, and were admitted after " + taken.toMillis() + " ms");
        return taken;
    }

    private interface Starter {
        Sidecar start(String name, Runnable hasKey) throws Exception;
    }
}
