package io.murmur.sidecar.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigReader;
import io.murmur.sidecar.cli.CommandRun;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Ports;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The doctor names what keeps an agent from its swarm. */
@Timeout(60)
class DoctorIT {
    private static Sidecar start(String name, String join) throws Exception {
        String yaml = """
                agent: {name: %s, bind: "127.0.0.1:0", join: [%s]}
                api: {bind: "127.0.0.1:0"}
                """.formatted(name, join);
        Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
        return Sidecar.start(ConfigReader.read("doctor.yaml", yaml, Map.of()), keyring, "test", List.of());
    }

    private static CommandRun ask(Sidecar agent) {
        ApiServer api = agent.api();
        assertNotNull(api);
        return CommandRun.of("doctor", "--api", "127.0.0.1:" + api.bound().getPort());
    }

    @Test
    void agentsWithOtherKeysAreToldApart() throws Exception {
        try (Sidecar ada = start("ada", "")) {
            CommandRun well = ask(ada);
            assertEquals(0, well.code(), well.err());
            assertTrue(
                    well.out().startsWith("all is well: ada is in a swarm of 1; others join it at 127.0.0.1:"),
                    well.out());
            String seed = "\"127.0.0.1:" + ada.node().self().address().port() + '"';
            try (Sidecar stranger = start("eve", seed)) {
                CommandRun ill = ask(stranger);
                assertEquals(1, ill.code());
                assertTrue(ill.out().contains("joining: eve has not found its swarm yet"), ill.out());
                while (!ill.out().contains("seeds: no answer from any seed")) {
                    ill = ask(stranger);
                }
                CommandRun other = ask(ada);
                assertEquals(1, other.code());
                assertTrue(other.out().contains("its first key is not among this agent's security.keys"), other.out());
            }
        }
    }

    @Test
    void withoutAnAgentTheReasonIsInItsConfigurationAndItsMachine(@TempDir Path folder) throws Exception {
        List<Integer> free = Ports.free(2);
        try (DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Path file = Files.writeString(folder.resolve("murmur.yaml"), """
                    agent: {bind: "127.0.0.1:%d", join: ["127.0.0.1:%d"]}
                    api: {bind: "127.0.0.1:%d"}
                    """.formatted(
                            taken.getLocalPort(), free.getFirst(), free.getLast()));
            CommandRun run = CommandRun.of("doctor", "--config", file.toString());
            assertEquals(1, run.code());
            List<String> findings = run.out().lines().toList();
            assertEquals(4, findings.size(), run.out());
            assertTrue(findings.get(0).startsWith("no agent answers at http://127.0.0.1:" + free.getLast()), run.out());
            assertTrue(findings.get(1).startsWith("configuration: an agent needs its swarm's key"), run.out());
            assertTrue(findings.get(2).startsWith("agent.bind: 127.0.0.1:" + taken.getLocalPort()), run.out());
            assertTrue(findings.get(3).startsWith("agent.join: no agent runs at"), run.out());
        }
    }
}
