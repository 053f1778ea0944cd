package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The campaigns' clients and history checker, built from {@code src/test/go} into a directory. */
record GoClients(Path folder) {
    /** Builds them, after their own tests have shown that the checker rejects invalid histories. */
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

    /** Closes the clients' input, which stops them, and returns their counts. */
    static JsonNode report(Process clients) throws IOException {
        return new ObjectMapper().readTree(output(clients));
    }

    private static String output(Process process) throws IOException {
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), output);
        return output;
    }
}
