package io.murmur.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandsTest {
    /** Returns what the launcher prints for a first argument, if it starts no JVM. */
    private static String launcher(String word) throws IOException {
        String script = "launcher=../distribution/src/main/launcher; . $launcher/launch.sh; prepare \"$1\"";
        Process shell = new ProcessBuilder("sh", "-c", script, "sh", word)
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void aWordIsACommandOrMistypedAsForTheLauncher() throws IOException {
        for (String word : List.of("init", "demo", "-V", "memebrs", "GET", "conv", "st", "serivces", "xyzzy", "-x")) {
            assertEquals(
                    launcher(word),
                    Commands.refusal(word).map(reason -> "murmur: " + reason).orElse(""));
        }
    }

    @Test
    void theHelpListsTheLaunchersCommands() throws IOException {
        String help = launcher("--help");
        assertTrue(Commands.HELP.startsWith(help.substring(0, help.indexOf("MURMUR_JAVA_OPTS"))), Commands.HELP);
    }

    @Test
    void theSimulatorIsRefused() {
        assertEquals(
                Optional.of("the native executable has no simulator; use a package with a JVM"),
                Commands.refusal("sim"));
    }
}
