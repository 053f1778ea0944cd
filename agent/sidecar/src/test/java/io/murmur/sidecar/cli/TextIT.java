package io.murmur.sidecar.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.sidecar.Main;
import io.murmur.sidecar.feature.ledger.LocalLedger;
import io.murmur.sidecar.testing.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands read text exactly as it was typed or saved, and print it safely. */
@Tag("slow")
class TextIT {
    @TempDir
    private static Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static LocalLedger swarm;

    @BeforeAll
    static void start() throws Exception {
        swarm = new LocalLedger(directory, "ada");
        swarm.start("ada", Map.of());
        swarm.awaitLeaders();
    }

    @AfterAll
    static void stop() {
        swarm.close();
    }

    private static CommandRun run(String command, String... more) {
        return swarm.at("ada", command, more);
    }

    private static String file(String name, byte[] content) throws IOException {
        return Files.write(directory.resolve(name), content).toString();
    }

    /** Runs a script in which {@code murmur} starts a JVM without the launcher. Returns its output and errors. */
    private static String shell(String script) throws Exception {
        assumeTrue(Files.exists(Path.of("/dev/full")), "needs Linux");
        Path output = Files.createTempFile(directory, "shell", ".out");
        String murmur = "murmur() { \"$JAVA\" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED "
                + Main.class.getName() + " \"$@\"; echo \"exit $?\" >&2; }; ";
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", murmur + script)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        int port = Objects.requireNonNull(swarm.agent("ada").api()).bound().getPort();
        builder.environment().clear();
        builder.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("MURMUR_API", "127.0.0.1:" + port);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), script);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        return Files.readString(output);
    }

    @Test
    void aLeadingAtSignDoesNotNameAFile() throws IOException {
        String word = "@" + file("secret", "content".getBytes(UTF_8));
        for (String store : List.of("", "ledger ")) {
            for (String value : List.of(word, "@@x")) {
                run(store + "put", "--json", "owner", value).assertSuccess();
                assertEquals(value, run(store + "get", "owner").assertSuccess());
            }
        }
    }

    @Test
    void keysAndValuesTakeOneLineWithoutControlCharacters() {
        String key = "esc\u001b[31m\nkey";
        String value = "a\u001b]0;title\u0007\u009b\nrow";
        for (String store : List.of("", "ledger ")) {
            List<String> printed = List.of(
                    run(store + "get", key).err().strip(),
                    run(store + "put", key, value).assertSuccess(),
                    run(store + "list", "--prefix=esc").assertSuccess().replaceFirst("KEY.*\n", ""),
                    run(store + "list", "--prefix=esc", "--json").assertSuccess());
            printed.forEach(line -> assertTrue(line.matches("\\P{Cc}+"), line));
            assertEquals(value, run(store + "get", key).assertSuccess(), "a pipe gets the value itself");
        }
    }

    @Test
    void aListNamesOwners() {
        run("put", "owned", "1").assertSuccess();
        String listed = run("list", "--prefix=owned").assertSuccess();
        assertTrue(listed.endsWith("  ada"), listed);
    }

    @Test
    void filesWithAByteOrderMarkAreRead() throws IOException {
        String lines = "\uFEFF{\"key\":\"bom/a\",\"value\":\"ä\"}\r\n\uFEFF{\"key\":\"bom/b\",\"value\":\"2\"}\r\n";
        run("batch", file("joined.json", lines.getBytes(UTF_8))).assertSuccess();
        assertEquals("ä", run("get", "bom/a").assertSuccess());
        String steps = "\uFEFF{\"steps\":[{\"op\":\"add\",\"key\":\"bom\",\"amount\":1250.0}]}";
        run("ledger transact", file("utf16.json", steps.getBytes(UTF_16LE))).assertSuccess();
        assertEquals("1250", run("ledger get", "bom").assertSuccess());
    }

    @Test
    void aBatchMayBeAnArray() throws IOException {
        run("batch", file("array.json", "[\n{\"key\": \"array\",\n\"value\": \"1\"}\n]".getBytes(UTF_8)))
                .assertSuccess();
        assertEquals("1", run("get", "array").assertSuccess());
    }

    @Test
    void anErrorInAFileIsReportedWithItsLocation() throws IOException {
        String batch = file("comma.json", "{\"key\":\"no\",\"value\":\"1\"}\n\n{\"key\":\"b\",}\n".getBytes(UTF_8));
        CommandRun comma = run("batch", batch);
        assertEquals(2, comma.code());
        assertTrue(comma.err().startsWith("murmur: " + batch + ":3: column 12: unexpected character '}'"), comma.err());
        assertEquals(1, run("get", "no").code());
        String steps = file("fraction.json", "{\"steps\":[{\"op\":\"add\",\"amount\":0.25}]}".getBytes(UTF_8));
        assertEquals(
                new CommandRun(2, "", "murmur: " + steps + ": steps[0].amount must be a whole number\n"),
                run("ledger transact", steps));
    }

    @Test
    void aFullDiskIsAnError() throws Exception {
        run("ledger put", "full", "1").assertSuccess();
        assertEquals(
                "murmur: cannot write the output: No space left on device\nexit 4\n",
                shell("murmur ledger list --json >/dev/full"));
    }

    @Test
    void anIdleWatchExitsWhenItsReaderIsGone() throws Exception {
        assertEquals("exit 4\n", shell("murmur watch --prefix quiet | :"));
    }

    @Test
    void undecodableArgumentsAndVariablesAreRejected() throws Exception {
        String inAscii = shell("murmur put city \"$(printf 'Z\\303\\274rich')\"");
        assertTrue(inAscii.startsWith("murmur: argument 3 is not valid") && inAscii.endsWith("exit 2\n"), inAscii);
        assertEquals(1, run("get", "city").code());
        String variable = shell("export MURMUR_AGENT_ZONE=\"$(printf 'z\\374rich')\"; murmur agent --check-config");
        assertTrue(variable.startsWith("murmur: the variable MURMUR_AGENT_ZONE is not valid"), variable);
        String typed = shell("export LC_ALL=C.UTF-8; murmur put typed \"$(printf '\\357\\277\\275')\"");
        assertFalse(typed.contains("not valid"), "the replacement character itself is valid: " + typed);
    }
}
