package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.sidecar.testing.CommandRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shell completion and man pages. */
class CompletionTest {
    @TempDir
    private Path directory = Path.of("");

    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), err);
        assertFalse(err.contains("warning"), err);
        return out;
    }

    @Test
    void bashCompletesACommandAndItsSubcommands() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "there is no bash");
        Path script = Files.writeString(
                directory.resolve("murmur.bash"), CommandRun.of("completion").out());
        String complete =
                "source " + script + "; COMP_WORDS=(murmur %s); COMP_CWORD=%d; _complete_murmur; echo ${COMPREPLY[@]}";
        assertEquals("members\n", run("/bin/bash", "-c", complete.formatted("mem", 1)));
        assertEquals("add\n", run("/bin/bash", "-c", complete.formatted("keys a", 2)));
    }

    @Test
    @Tag("slow")
    void everyCommandHasAPageThatManCanShow() throws Exception {
        ManPages.main(directory.toString());
        List<Path> pages;
        try (Stream<Path> files = Files.list(directory)) {
            pages = files.sorted().toList();
        }
        assertTrue(pages.contains(directory.resolve("murmur-keys-add.1")), pages.toString());
        String page = Files.readString(directory.resolve("murmur-agent.1"));
        assertTrue(page.contains(".TP\n.B \\-\\-join HOST:PORT\n"), page);
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/groff")), "there is no groff");
        for (Path each : pages) {
            assertTrue(run("/usr/bin/groff", "-man", "-Tutf8", "-ww", each.toString())
                    .contains("MURMUR"));
        }
    }
}
