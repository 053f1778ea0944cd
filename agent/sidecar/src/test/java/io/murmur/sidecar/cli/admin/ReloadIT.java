package io.murmur.sidecar.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.cli.CommandRun;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.log.Console;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Eventually;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running agent reads its configuration again. */
@Timeout(60)
class ReloadIT {
    private static final Logger ANY = Logger.getLogger("io.murmur.sidecar.any");

    @TempDir
    private Path folder = Path.of("");

    private final StringWriter log = new StringWriter();

    private AgentSource source(String name, Console console) {
        return new AgentSource(() -> ConfigReader.read(folder.resolve(name + ".yaml"), Map.of()), false, console);
    }

    private void configure(String name, String level, String join) throws IOException {
        Files.writeString(
                folder.resolve(name + ".yaml"), """
                agent: {name: %s, bind: "127.0.0.1:0", join: [%s]}
                api: {bind: "127.0.0.1:0"}
                log: {level: %s}
                security: {keyFile: %s}
                """.formatted(name, join, level, folder.resolve("swarm.key")));
    }

    private Sidecar start(String name, Console console) throws Exception {
        AgentSource source = source(name, console);
        Config config = source.config();
        return Sidecar.start(config, source.keyring(config), source, "test", List.of());
    }

    private static CommandRun reload(Sidecar agent) {
        ApiServer api = agent.api();
        assertNotNull(api);
        return CommandRun.of("reload", "--api", "127.0.0.1:" + api.bound().getPort());
    }

    @Test
    void whatMayChangeIsInForceAndTheRestIsNamed() throws Exception {
        Path key = Files.writeString(folder.resolve("swarm.key"), Keyring.generate(new SecureRandom()));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        configure("ada", "info", "");
        configure("ben", "info", "");
        try (Console console = Console.install(new PrintWriter(log), Config.DEFAULT.log());
                Sidecar ada = start("ada", console);
                Sidecar ben = start("ben", console)) {
            assertEquals(new CommandRun(0, "nothing has changed\n", ""), reload(ben));
            String seed = "127.0.0.1:" + ada.node().self().address().port();
            configure("ben", "debug", '"' + seed + '"');
            assertEquals("in force now: agent.join, log.level\n", reload(ben).out());
            assertTrue(ANY.isLoggable(Level.FINE));
            Eventually.until(() -> ben.node().view().roster().live() >= 2);
            takesANewKey(ben, key);
            refusesWhatIsWrong(ben, key);
            Files.writeString(
                    folder.resolve("ben.yaml"),
                    Files.readString(folder.resolve("ben.yaml")).replace("debug", "info") + "swarm: {id: other}\n");
            assertEquals(
                    "in force now: log.level\nneeds a restart: swarm.id\n",
                    reload(ben).out());
            assertFalse(ANY.isLoggable(Level.FINE));
            assertEquals("murmur", ben.node().config().swarm().id());
        }
    }

    private static void takesANewKey(Sidecar agent, Path key) throws IOException {
        Files.writeString(key, Files.readString(key) + "\n" + Keyring.generate(new SecureRandom()) + "\n");
        assertEquals("in force now: security.keyFile\n", reload(agent).out());
        ApiServer api = agent.api();
        assertNotNull(api);
        String keys = CommandRun.of("keys", "--api", "127.0.0.1:" + api.bound().getPort())
                .out();
        assertTrue(keys.matches("(?s).*\\nben +\\w{16} +alive +\\w{4} \\w{4}\\n.*"), keys);
    }

    private void refusesWhatIsWrong(Sidecar agent, Path key) throws IOException {
        Path file = folder.resolve("ben.yaml");
        String good = Files.readString(file);
        Config before = agent.node().config();
        Files.writeString(file, good.replace("log: {level: debug}", "log: {level: loud}"));
        CommandRun refused = reload(agent);
        assertEquals(1, refused.code());
        assertTrue(refused.err().contains("log.level: expected debug or info"), refused.err());
        Files.writeString(file, good);
        String keys = Files.readString(key);
        Files.writeString(key, Keyring.generate(new SecureRandom()));
        refused = reload(agent);
        assertEquals(1, refused.code());
        assertTrue(refused.err().contains("put the new key beside the old one"), refused.err());
        Files.writeString(key, keys);
        assertEquals(before, agent.node().config());
        assertTrue(log.toString().contains("the configuration stays as it was"), log.toString());
    }
}
