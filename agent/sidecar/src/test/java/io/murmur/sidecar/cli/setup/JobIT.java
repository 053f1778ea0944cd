package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code murmur join TOKEN -- COMMAND} runs a command beside a member that lives as long as it. */
@Timeout(180)
class JobIT {
    private static final String WRITE = "curl -sSf -o /dev/null -X PUT -d red $MURMUR_API/v1/entries/colour";
    private static final String WAIT = "echo \"at $MURMUR_API as $$.\"; until [ -e go ]; do sleep 0.1; done";

    @TempDir
    private Path folder = Path.of("");

    private final TestSwarm running = new TestSwarm();
    private final List<Program> programs = new ArrayList<>();

    @BeforeEach
    void startIssuer() throws Exception {
        Program.onThePath("curl");
        String address = "127.0.0.1:" + Ports.free();
        CommandRun.succeed("init", "--secret", at("secret"), "--key", at("authority.key"), "--address", address);
        CommandRun.succeed(
                "join",
                "--no-start",
                "--name=ada",
                "--bind=" + address,
                "--api=127.0.0.1:0",
                "--dir",
                at("ada"),
                "--token-file",
                at("secret/issuer-0.token"));
        // With seeds, an issuer would first wait to hear from the others.
        Map<String, String> variables = Map.of("MURMUR_API_ROLE", "admin", "MURMUR_AGENT_JOIN", "");
        Config config = ConfigReader.read(folder.resolve("ada/murmur.yaml"), variables);
        KeyFile keys = new KeyFile(Path.of(config.security().keyFile()));
        running.start(new ConfigSource() {
            @Override
            public Config config() {
                return config;
            }

            @Override
            public Keyring keyring(Config ignored) throws IOException {
                return Keyring.of(config.swarm().id(), keys.read());
            }

            @Override
            public KeyFile keyFile(Config ignored) {
                return keys;
            }
        });
        Files.createDirectory(folder.resolve("home"));
    }

    @AfterEach
    void stop() {
        programs.forEach(Program::close);
        running.close();
    }

    private String at(String file) {
        return folder.resolve(file).toString();
    }

    private Sidecar issuer() {
        return running.agents().getFirst();
    }

    private String token(String kind) throws IOException {
        return Files.readString(folder.resolve("secret/" + kind + ".token")).strip();
    }

    private Program job(String kind, Map<String, String> variables, String script, String... options)
            throws IOException {
        List<String> command =
                Launched.murmur(List.of("-Duser.home=" + at("home")), "join", token(kind), "--bind=127.0.0.1:0");
        command.addAll(List.of(options));
        command.addAll(List.of("--", "sh", "-c", script));
        command.addAll(0, List.of("env", "HOME=" + at("home")));
        programs.add(Program.start("job" + programs.size(), folder, command, variables));
        return programs.getLast();
    }

    private static String awaitApi(Program job) throws Exception {
        job.await("the command", () -> job.log().matches("(?s).*at \\S+ as \\d+\\..*"));
        return job.log().replaceFirst("(?s).*at (\\S+) as .*", "$1");
    }

    @Test
    void aJobHandsOverItsWritesReturnsItsCodeAndLeavesNeitherOutputNorFiles() throws Exception {
        Program job = job("ephemeral", Map.of(), WRITE + "; echo \"token: $MURMUR_JOIN_TOKEN\"; exit 7");

        assertEquals(7, job.awaitExit(), job.log());
        assertEquals("token: \n", job.log());
        assertEquals("red", CommandRun.at(issuer(), "get", "colour").expect(0).strip());
        try (Stream<Path> files = Files.list(folder.resolve("home"))) {
            assertEquals(List.of(), files.toList());
        }
    }

    @Test
    @Tag("thorough")
    void aCommandGetsItsInputAndDescriptorsAndAMistakeIsAnError() throws Exception {
        Files.writeString(folder.resolve("input"), token("ephemeral") + "\nrest\n");
        Files.writeString(folder.resolve("seventh"), "seven\n");
        String script = """
                "$@" --token-file - -- sh -c 'cat; cat <&7; ls -l /proc/$$/fd | grep -c socket' < input 7< seventh
                "$@" "$TOKEN" true 2> /dev/null; echo $?
                "$@" "$TOKEN" -- 2> /dev/null; echo $?
                "$@" "$TOKEN" -- ./missing 2> /dev/null; echo $?
                """;
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        command.addAll(Launched.murmur(List.of(), "join", "--bind=127.0.0.1:0"));
        programs.add(Program.start("shell", folder, command, Map.of("TOKEN", token("ephemeral"))));

        programs.getLast().awaitExit();

        assertEquals("rest\nseven\n0\n2\n2\n127\n", programs.getLast().log());
    }

    @Test
    @Tag("thorough")
    void aKilledJobEndsItsCommandAndAlarmsNobody() throws Exception {
        Program job = job("ephemeral", Map.of(), WAIT, "--name=job", "--zone=lab");
        awaitApi(job);
        ProcessHandle command = ProcessHandle.of(Long.parseLong(job.log().replaceFirst("(?s).* as (\\d+).*", "$1")))
                .orElseThrow();
        Eventually.read(
                () -> CommandRun.at(issuer(), "members").out(),
                out -> out.matches("(?s).*job .* alive +0 +ephemeral.*"));
        String arguments =
                ProcessHandle.of(job.pid()).orElseThrow().info().commandLine().orElse("");
        assertFalse(arguments.contains(token("ephemeral")));
        String refusal = CommandRun.at(issuer(), "voters", "appoint", "job", "--key", at("authority.key"))
                .expectError(1);
        assertTrue(refusal.contains("is ephemeral"), refusal);

        job.kill();

        Eventually.read(() -> command.info().command(), program -> program.isEmpty());
        Eventually.read(() -> CommandRun.at(issuer(), "members").out(), out -> out.contains(" dead "));
        Eventually.read(() -> CommandRun.at(issuer(), "doctor").out(), out -> out.contains("all is well"));
    }

    @Test
    @Tag("thorough")
    void aJobFollowsAKeyRotationInMemoryAndGetsSignals() throws Exception {
        Program job = job("ephemeral", Map.of(), "trap '" + WRITE + "; exit 9' TERM; " + WAIT);
        awaitApi(job);

        CommandRun.at(issuer(), "keys", "rotate", "--grace", "1s").expect(0);
        job.stop();

        assertEquals(9, job.awaitExit(), job.log());
        assertEquals("red", CommandRun.at(issuer(), "get", "colour").expect(0).strip());
    }

    @Test
    @Tag("thorough")
    void aJobFailsIfItsWritesReachNobodyEvenWithALastingToken() throws Exception {
        Map<String, String> hasty = Map.of("MURMUR_API_DRAIN", "1s");
        Program job = job("ephemeral", hasty, WAIT + "; " + WRITE);
        awaitApi(job);
        Program lasting =
                job("join", hasty, WAIT.replace("go", "later") + "; " + WRITE, "--api=127.0.0.1:0", "--dir", at("ben"));
        awaitApi(lasting);
        issuer().close();

        Files.createFile(folder.resolve("go"));
        assertEquals(0, job.awaitExit(), job.log());
        Files.createFile(folder.resolve("later"));

        assertEquals(1, lasting.awaitExit(), lasting.log());
        assertTrue(lasting.log().contains("no peer has confirmed 1 key (colour)"), lasting.log());
    }

    @Test
    @Tag("slow")
    void aRevokedJobThatWroteNothingReportsNoLoss() throws Exception {
        Program job = job("ephemeral", Map.of("MURMUR_API_DRAIN", "1s"), WAIT, "--name=bad");
        awaitApi(job);

        CommandRun.soon(issuer(), "expel", "bad", "--grace=0s", "--key", at("authority.key"));
        job.await(
                "its isolation",
                () -> job.log().contains("revoked") && job.log().contains("is dead"));
        Files.createFile(folder.resolve("go"));

        assertEquals(0, job.awaitExit(), job.log());
    }

    @Test
    @Tag("thorough")
    void aPlainEphemeralAgentEnrolsWithoutAFile() throws Exception {
        Config ada = issuer().node().config();
        Config config = ConfigReader.read(
                folder.resolve("ada/murmur.yaml"),
                Map.of(
                        "MURMUR_EPHEMERAL", "true",
                        "MURMUR_AGENT_NAME", "plain",
                        "MURMUR_AGENT_BIND", "127.0.0.1:0",
                        "MURMUR_API_SOCKET", "",
                        "MURMUR_SECURITY_DELEGATION", "",
                        "MURMUR_SECURITY_PASSPORT", at("home/passport"),
                        "MURMUR_SECURITY_JOIN_TOKEN", token("ephemeral")));
        List<String> keys = new KeyFile(Path.of(ada.security().keyFile())).read();

        Sidecar plain =
                running.start(ConfigSource.of(config, Keyring.of(ada.swarm().id(), keys)));

        Eventually.read(
                () -> CommandRun.at(plain, "doctor").out(),
                out -> out.contains("all is well: plain is in a swarm of 2"));
        assertFalse(Files.exists(folder.resolve("home/passport")));
    }

    @Test
    void whatAnEphemeralMemberCannotDoIsRefused() throws Exception {
        for (List<String> more :
                List.of(List.of("--ledger"), List.of("--again"), List.of("--no-start", "--", "true"))) {
            String[] words = Stream.concat(Stream.of("join", token("ephemeral")), more.stream())
                    .toArray(String[]::new);
            assertEquals(1, CommandRun.of(words).expectError(2).lines().count());
        }
        CommandRun.of("join", token("ephemeral"), "--no-start", "--dir", at("none"))
                .expect(0);
        assertFalse(Files.exists(folder.resolve("none")));
    }
}
