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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The simulations in the README run as written. */
@Tag("slow")
class ReadmeScenarioTest {
    private static final String COMMAND = "    ./murmur sim ";

    @Test
    @Timeout(240)
    void everySimulationInTheReadmeSucceeds() throws IOException {
        List<String> commands = Files.readAllLines(Page.root().resolve("README.md")).stream()
                .filter(line -> line.startsWith(COMMAND))
                .map(line -> line.substring(COMMAND.length()).strip())
                .toList();
        assertFalse(commands.isEmpty());
        for (String command : commands) {
            StringWriter out = new StringWriter();
            PrintWriter writer = new PrintWriter(out, true);
            int code = Main.command().setOut(writer).setErr(writer).execute(command.split(" +"));
            assertEquals(0, code, () -> command + "\n" + out);
        }
    }
}
