package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command-line options that save and resume a swarm. */
class SavedSwarmTest {
    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(Object... words) {
        String[] arguments = new String[words.length];
        for (int i = 0; i < words.length; i++) {
            arguments[i] = words[i].toString();
        }
        return Main.command()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private void assertRejected(String why, Object... words) {
        err.getBuffer().setLength(0);
        assertEquals(2, run(words));
        String line = err.toString().lines().findFirst().orElse("");
        assertTrue(line.contains(why), line);
    }

    @Test
    void aSavedSwarmAcceptsOnlyCompatibleOptions() {
        Path file = directory.resolve("s.murmur");
        assertEquals(0, run("--agents", 300, "--topology", "hierarchical", "--threads", 1, "--save", file));
        out.getBuffer().setLength(0);
        assertEquals(0, run("--from", file, "--threads", 1, "--fanout", 4, "--loss", 0.05), err.toString());
        assertTrue(out.toString().contains("300"), out.toString());
        assertRejected("--agents cannot be combined with --from", "--from", file, "--agents", 100);
        assertRejected("--topology cannot be combined with --from", "--from", file, "--topology", "flat");
        assertRejected("--timing cannot be combined with --from", "--from", file, "--timing", "network");
        assertRejected("has seed 1", "--from", file, "--seed", 2);
        assertRejected("no places for agents that join", "--from", file, "--scenario", "tree-grows");
    }

    @Test
    void rejectsInvalidFilesAndSaveOptions() throws IOException {
        Path file = directory.resolve("s.murmur");
        assertRejected("does not exist", "--from", file);
        Files.writeString(file, "agents: 100, and so on");
        assertRejected("is no swarm that Murmur has saved", "--from", file);
        SnapshotFile.write(file, "0.0.1", to -> to.writeInt(7));
        assertRejected("was saved by Murmur 0.0.1", "--from", file);
        assertEquals(0, run("--agents", 50, "--threads", 1, "--save", file), err.toString());
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertRejected("is damaged", "--from", file);
        assertRejected("--save-at needs --save", "--save-at", 4);
        assertRejected("--save supports one run", "--save", file, "--runs", 2);
    }
}
