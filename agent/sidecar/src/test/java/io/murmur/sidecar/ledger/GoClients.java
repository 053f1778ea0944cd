package io.murmur.sidecar.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The clients and the checker of the campaigns, built from {@code src/test/go} into a folder. */
record GoClients(Path folder) {
    /** Builds them, after their own tests have shown that the checker refuses wrong histories. */
    static GoClients build(Path folder) throws Exception {
        String go = Program.onThePath("go");
        run(go, "-C", "src/test/go", "test", ".");
        run(
                go,
                "-C",
                "src/test/go",
                "build",
                "-buildvcs=false",
                "-o",
                folder.resolve("clients").toString());
        return new GoClients(folder);
    }

    /** Runs a program that must succeed. */
    static void run(String... command) throws IOException {
        output(new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    Process start(List<String> words) throws IOException {
        return new ProcessBuilder(
                        Stream.concat(Stream.of(folder.resolve("clients").toString()), words.stream())
                                .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    /** Tells clients to finish, and returns what they have counted. */
    static JsonNode report(Process clients) throws IOException {
        return new ObjectMapper().readTree(output(clients));
    }

    private static String output(Process process) throws IOException {
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), said);
        return said;
    }
}
