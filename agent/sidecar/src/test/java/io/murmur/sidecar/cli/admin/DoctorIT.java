package io.murmur.sidecar.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code murmur doctor} reports what keeps an agent from joining its swarm. */
@Timeout(60)
class DoctorIT {
    private static CommandRun doctor(Sidecar agent) {
        return CommandRun.at(agent, "doctor");
    }

    @Test
    @Tag("slow")
    void reportsMismatchedKeysAtBothAgents() {
        try (TestSwarm ours = new TestSwarm();
                TestSwarm theirs = new TestSwarm()) {
            Sidecar ada = ours.start("agent: {name: ada}");
            String healthy = doctor(ada).expect(0);
            assertTrue(
                    healthy.startsWith("all is well: ada is in a swarm of 1; others join it at 127.0.0.1:"), healthy);

            Sidecar eve = theirs.start("agent: {name: eve, join: ['" + TestSwarm.address(ada) + "']}");
            String joining = doctor(eve).expect(1);
            assertTrue(joining.contains("joining: eve has not found its swarm yet"), joining);
            Eventually.until(() -> doctor(eve).out().contains("seeds: no response from any seed"));

            String mismatch = "its first key is not among this agent's security.keys";
            Eventually.read(() -> doctor(ada), run -> run.out().contains(mismatch))
                    .expect(1);
        }
    }

    @Test
    void namesAnotherMemberWhileItCannotSave() {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar ada = swarm.start("agent: {name: ada}");
            Sidecar ben = swarm.start("agent: {name: ben, join: ['" + TestSwarm.address(ada) + "']}");

            ben.node().troubles().raise(Trouble.STORE, "the disk is full");
            Eventually.read(() -> doctor(ada), run -> run.out().contains("store: ben at " + TestSwarm.address(ben)))
                    .expect(1);

            ben.node().troubles().clear(Trouble.STORE, "saving works again");
            Eventually.until(() -> doctor(ada).code() == 0);
        }
    }

    @Test
    @Tag("thorough")
    void namesANearlyFullMemberOfAnotherGroup() {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar small = swarm.startTree(5, i -> i == 0 ? "limits: {state: 128KiB}" : "{}")
                    .getFirst();
            Sidecar other = swarm.groups().stream()
                    .filter(group -> !group.contains(small))
                    .findAny()
                    .orElseThrow()
                    .getFirst();

            Eventually.until(() -> {
                State state = small.node().view().state();
                CommandRun.at(small, "put", "key" + state.size(), "x".repeat(2_000));
                return state.limits().fill(state.size(), state.bytes()) > 15 / 16.0;
            });

            String named = "memory: " + small.node().self().name() + " at " + TestSwarm.address(small);
            Eventually.read(() -> doctor(other), run -> run.out().contains(named))
                    .expect(1);
        }
    }

    @Test
    void checksTheConfigurationAndTheMachineWhenNoAgentRuns(@TempDir Path directory) throws Exception {
        List<Integer> free = Ports.free(2);
        try (DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Path file = Files.writeString(directory.resolve("murmur.yaml"), """
                    agent: {bind: "127.0.0.1:%d", join: ["127.0.0.1:%d"]}
                    api: {bind: "127.0.0.1:%d"}
                    """.formatted(
                            taken.getLocalPort(), free.getFirst(), free.getLast()));
            CommandRun run = CommandRun.of("doctor", "--config", file.toString());
            assertEquals(1, run.code());
            List<String> findings = run.out().lines().toList();
            assertEquals(4, findings.size(), run.out());
            assertTrue(
                    findings.get(0).startsWith("cannot connect to an agent at http://127.0.0.1:" + free.getLast()),
                    run.out());
            assertTrue(findings.get(1).startsWith("configuration: an agent needs its swarm's key"), run.out());
            assertTrue(findings.get(2).startsWith("agent.bind: 127.0.0.1:" + taken.getLocalPort()), run.out());
            assertTrue(findings.get(3).startsWith("agent.join: no agent runs at"), run.out());
        }
    }
}
