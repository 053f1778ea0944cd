package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulations in the README and the first steps run as written, except that a million would not fit the heap. */
@Tag("slow")
class ReadmeScenarioTest {
    private static final String COMMAND = "./murmur sim ";

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/start/simulation.md"})
    @Timeout(240)
    void everySimulationSucceeds(String page) throws IOException {
        List<String> commands = Files.readAllLines(Page.root().resolve(page)).stream()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> line.startsWith(COMMAND))
                .map(line -> line.substring(COMMAND.length()).strip())
                .toList();
        assertFalse(commands.isEmpty());
        for (String command : commands) {
            StringWriter out = new StringWriter();
            PrintWriter writer = new PrintWriter(out, true);
            int code = Main.command()
                    .setOut(writer)
                    .setErr(writer)
                    .execute(command.replace("1000000", "100000").split(" +"));
            assertEquals(0, code, () -> command + "\n" + out);
        }
    }
}
